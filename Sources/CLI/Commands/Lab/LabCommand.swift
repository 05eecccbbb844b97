import ArgumentParser

/// The practice cluster and its subcommands.
struct LabCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lab",
        abstract: "Practise on a local cluster.",
        discussion: """
              rcdoctor lab up                        start six servers, form a cluster
              rcdoctor lab list                      list the faults to practise on
              rcdoctor lab break masterauth-missing  inject one of them
              export REDISCLI_AUTH=tutorial          this fault sets a password
              rcdoctor scan 127.0.0.1:9001           diagnose the fault
              rcdoctor fix --apply                   repair it
              rcdoctor lab down                      stop the servers, remove their files
              rcdoctor lab up --sentinel             a master, two replicas, three Sentinels

            The lab runs three masters with one replica each on 127.0.0.1:9001 to 9006.
            The servers accept only local connections. The lab requires redis-server or
            valkey-server (apt-get install redis-server).
            """,
        subcommands: [
            LabUp.self, LabStatus.self, LabList.self, LabBreak.self, LabHeal.self, LabWrite.self, LabVerify.self,
            LabDown.self,
        ]
    )
}

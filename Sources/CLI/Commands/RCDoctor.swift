import ArgumentParser

/// The tree of commands; each subcommand is a file of its own.
struct RCDoctor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rcdoctor",
        abstract: "Diagnose and repair Redis and Valkey clusters.",
        discussion: """
              rcdoctor status 10.0.0.11:7000   list the nodes of a cluster
              rcdoctor scan 10.0.0.11:7000     examine a cluster through any of its nodes
              rcdoctor why "ERROR" HOST:PORT   find the root cause of an application error
              rcdoctor watch 10.0.0.11:7000    scan continuously, with alerts
              rcdoctor fix                     show the repair plan (dry run)
              rcdoctor fix --apply             apply the repair plan
              rcdoctor lab up                  start a local practice cluster
            """,
        version: Version.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Examine",
                subcommands: [
                    StatusCommand.self, ScanCommand.self, WhyCommand.self, KeysCommand.self, PcapCommand.self,
                    DiffCommand.self,
                ]
            ),
            CommandGroup(name: "Watch", subcommands: [WatchCommand.self, HistoryCommand.self]),
            CommandGroup(name: "Repair", subcommands: [FixCommand.self]),
            CommandGroup(
                name: "Maintain",
                subcommands: [
                    FailoverCommand.self, DrainCommand.self, SpreadCommand.self,
                    OkToStopCommand.self, UpgradeCommand.self, BackupCommand.self, RebalanceCommand.self,
                    GetCommand.self, SetCommand.self, PersistCommand.self, PasswordCommand.self,
                ]
            ),
            CommandGroup(name: "Learn", subcommands: [ExplainCommand.self, LabCommand.self, VersionCommand.self]),
            CommandGroup(
                name: "Rules and facts",
                subcommands: [
                    RulesCommand.self, FactsCommand.self, QueryCommand.self, MCPCommand.self, ManualCommand.self,
                ]
            ),
        ],
        helpNames: .long
    )

}

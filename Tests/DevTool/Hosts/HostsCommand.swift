import ArgumentParser
import ClusterModel
import Lab
import TestSupport

struct HostsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "hosts",
        abstract: "Run a cluster on simulated hosts, each with its own sshd. Requires root.",
        subcommands: [Up.self, List.self, Break.self, Down.self]
    )

    struct Up: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Create the hosts, and form a cluster.")

        @OptionGroup var location: LabLocation
        @Argument(help: "The number of hosts.") var count = 6
        @Option(help: "redis-server or valkey-server (default: found in PATH).") var server: String?

        func run() async throws {
            let hosts = try await LabHosts.start(count, in: location.directory, server: server)
            let nodes = hosts.endpoints.map(\.description)
            try await formCluster(of: nodes)
            guard try await hosts.waitUntilHealthy() else { throw TestError("the cluster is not healthy after 20 s") }
            let password = LabPassword.usual.reveal()
            print("REDISCLI_AUTH=\(password) rcdoctor scan \(nodes[0]) --ssh --ssh-config \(hosts.sshConfig)")
        }

        private func formCluster(of nodes: [String]) async throws {
            let home = try TemporaryDirectory("hosts")
            defer { home.remove() }
            let repair = try await home.doctor(
                ["fix", "--only", "topology/cluster-not-formed", "--apply", "--yes", "--no-host"] + nodes,
                environment: ["REDISCLI_AUTH": LabPassword.usual.reveal()]
            )
            // Status 1 means that other findings remain, such as masters without replicas.
            guard [0, 1].contains(repair.exit) else { throw TestError("the cluster was not formed: \(repair.text)") }
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the faults of hosts.")

        func run() {
            for fault in HostFault.all { print("\(fault.name)  \(fault.summary)") }
        }
    }

    struct Break: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Inject a fault into a host.")

        @OptionGroup var location: LabLocation
        @Argument(help: "The name of the fault.") var fault: String
        @Option(help: "The number of the host.") var host = 2

        func run() async throws { try await LabHosts.open(location.directory).inject(.named(fault), on: host) }
    }

    struct Down: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Remove the hosts and their files.")

        @OptionGroup var location: LabLocation

        func run() async throws { try await LabHosts.open(location.directory).down() }
    }
}

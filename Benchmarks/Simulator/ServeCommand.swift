import ArgumentParser
import Foundation
import TestSupport

/// Prints `ready FIRST-NODE`, and listens until it is stopped.
struct ServeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "serve",
        abstract:
            "Be the nodes: each has an address of its own in 127.0.0.0/8 and answers as a healthy Redis 7.0 would."
    )

    @Option(help: "How many nodes, half of them replicas.")
    var nodes = 100

    @OptionGroup var options: ClusterOptions

    func validate() throws {
        guard (6...10_000).contains(nodes) else { throw ValidationError("--nodes \(nodes): give 6 to 10000") }
    }

    func run() async throws {
        let cluster = SimulatedCluster(
            count: nodes,
            port: options.port,
            dissenters: options.dissenters,
            isSick: options.sick
        )
        try await cluster.serve(isBusy: options.busy, delay: .milliseconds(options.delay)) { first in
            FileHandle.standardOutput.write(Data("ready \(first)\n".utf8))
            while true { try await Task.sleep(for: .seconds(3600)) }
        }
    }
}

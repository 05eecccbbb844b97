import ArgumentParser

/// Simulates a cluster of any size in one process, and measures scans of it.
@main
struct Simulator: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "A simulated cluster of any size, and a history of any length.",
        subcommands: [ServeCommand.self, MeasureCommand.self, HistoryCommand.self]
    )
}

/// What the simulated cluster looks like.
struct ClusterOptions: ParsableArguments {
    @Option(help: "Client port of every node; the bus port is 10000 higher.")
    var port = 9001

    @Option(help: "How many nodes suspect another one that all others see well.")
    var dissenters = 0

    @Flag(help: "Every node has troubles that several rules name: a finding for each node, the dearest case.")
    var sick = false

    @Flag(help: "Every node has traffic and has counted errors, as in production: a scan measures their rates.")
    var busy = false

    @Option(help: "Milliseconds from the arrival of commands to their answers; connecting is not delayed.")
    var delay = 0

    func validate() throws {
        guard (0...60_000).contains(delay) else { throw ValidationError("--delay \(delay): give 0 to 60000") }
        guard (1...55_535).contains(port) else { throw ValidationError("--port \(port): give 1 to 55535") }
    }
}

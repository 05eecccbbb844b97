import ArgumentParser
import Capture
import ClusterModel
import Hosts
import Nodes
import Samples

/// Options that add captured traffic to an examination.
struct TrafficFlags: ParsableArguments {
    @Option(
        name: .customLong("pcap"),
        parsing: .singleValue,
        help: ArgumentHelp("A capture of this cluster's traffic. Repeatable.", valueName: "file")
    )
    var files: [String] = []

    @Option(
        help: ArgumentHelp(
            """
            Capture local traffic for this long before the scan (requires root or CAP_NET_RAW). With --ssh, capture \
            on the hosts of all nodes.
            """,
            valueName: "duration"
        )
    )
    var capture: TimeSpan?

    func check() throws {
        if !files.isEmpty, capture != nil { throw CommandError(.usage, "use --pcap or --capture, not both") }
    }

    /// Captures or reads the traffic; nil if none was requested, or a live capture saw no packets.
    func read(_ seeds: [Endpoint], access: ClusterAccess) async throws -> TrafficSummary? {
        let keepsUserData = access.includesUserData
        if let capture, let hosts = access.hosts, !seeds.isEmpty {
            Output.progress("capturing on the hosts of all nodes")
            let nodes = await LiveCollector(access: access).visit(seeds).first.nodes
            let (recordings, failures) = await HostCapture(hosts, routes: access.routes).run(
                nodes,
                seconds: capture.seconds
            )
            for failure in failures { Output.error("rcdoctor: \(failure)") }
            guard !recordings.isEmpty else { return nil }
            var run = CaptureRun(paths: recordings.map(\.path), keepsUserData: keepsUserData)
            run.names = Dictionary(recordings.map { ($0.path, $0.host) }) { first, _ in first }
            let summary = try await analyze { [run] in try run.analyze($0) }
            return withExtendedLifetime(recordings) { summary }
        }
        if let capture {
            let live = LiveCapture(
                interface: Self.interface(to: seeds),
                filter: "tcp",
                seconds: capture.seconds,
                keepsUserData: keepsUserData
            )
            return try await analyze { try live.analyze($0) }
        }
        guard !files.isEmpty else { return nil }
        let run = CaptureRun(paths: files, keepsUserData: keepsUserData)
        return try await CaptureTask.run { try run.analyze($0) }
    }

    /// A scan is valid even if no packets were captured.
    private func analyze(
        _ read: @escaping @Sendable ((CaptureRun.Progress) -> Bool) throws -> TrafficSummary
    ) async throws -> TrafficSummary? {
        try await CaptureTask.run { progress in
            do {
                return try read(progress)
            } catch let error as CaptureError where error.kind == .empty {
                Output.error("rcdoctor: \(error)")
                return nil
            }
        }
    }

    /// The interface that carries these nodes' traffic.
    static func interface(to seeds: [Endpoint]) -> String {
        let isHere = seeds.allSatisfy(\.isLoopback)
        return isHere && !seeds.isEmpty ? "lo" : "any"
    }
}

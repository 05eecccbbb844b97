import ArgumentParser
import Foundation
import Platform
import RuleFormat

struct WhyCommand: ReportCommand, SourceFlags {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Find the root cause of an application error.",
        discussion: """
              rcdoctor why "CLUSTERDOWN The cluster is down" 10.0.0.11:7000
              kubectl logs shop-7d9 | rcdoctor why - 10.0.0.11:7000
              rcdoctor why "NOPERM" 10.0.0.11:7000 --as-user shop --library redis-py
              rcdoctor why slow 10.0.0.11:7000 --for 30s    finds the source of the load
              rcdoctor why "no failover" night.rcd          accepts any scan target
              rcdoctor why "MOVED 4021 10.0.0.12:7000"      only lists the possible causes

            Specify the address that the application uses. If possible, run the command
            on the application's host. Server logs and replies in the text are examined
            too. The rest of the text is not stored, and no address in it is contacted.

            Instead of a message, use: slow, no failover, data lost, replica behind,
            memory full, too many connections, stuck jobs, missing messages, or hot key.

            Exit status: 1 a cause is confirmed, 2 no cause is confirmed.
            """
    )

    @OptionGroup(title: "Application") var client: ClientFlags
    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup var local: LocalFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Traffic") var trafficFlags: TrafficFlags
    @OptionGroup(title: "Snapshot") var privacy: PrivacyFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("How long to measure the load. Default: 5s.", valueName: "duration")
    )
    var window: TimeSpan?

    @Argument(
        help: ArgumentHelp(
            """
            The error message or stack trace, a log file, or - for standard input. Before or after it: what to \
            examine, as for scan.
            """,
            valueName: "text [target...]"
        ),
        completion: .file()
    )
    var arguments: [String]

    /// The input limit; only the end of a longer log is kept.
    private static let maxBytes = 1 << 20

    func run() async throws {
        let arguments = WhyArguments(arguments, clusters: connection.clusters, book: try SymptomBook(ruleFlags))
        guard arguments.message != "-" || !arguments.targets.contains("-") else {
            throw CommandError(.usage, "standard input can supply the error or a target, not both. Put one in a file.")
        }
        try await WhyRun(self, client: client, flags: flags, ruleFlags: ruleFlags).answer(
            try Self.read(arguments.message),
            targets: arguments.targets,
            seconds: window?.seconds
        )
    }

    /// The contents of the file or of standard input, or else the text itself.
    private static func read(_ text: String) throws -> String {
        var isDirectory: ObjCBool = false
        let isFile = FileManager.default.fileExists(atPath: text, isDirectory: &isDirectory) && !isDirectory.boolValue
        guard text == "-" || isFile else { return text }
        do {
            let input = text == "-" ? FileHandle.standardInput : try FileHandle(forReadingFrom: URL(filePath: text))
            var data = Data()
            while let more = try input.read(upToCount: Self.maxBytes), !more.isEmpty {
                if data.count + more.count > Self.maxBytes {
                    Warnings.report("only the last \(Self.maxBytes >> 20) MB of the message are read")
                }
                data = Data((data + more).suffix(Self.maxBytes))
            }
            return String(decoding: data, as: UTF8.self)
        } catch {
            let name = text == "-" ? "standard input" : text
            throw CommandError(.unreadableInput, "cannot read \(name): \(SystemReason.of(error))")
        }
    }
}

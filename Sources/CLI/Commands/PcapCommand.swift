import ArgumentParser
import Capture
import Examination
import RuleLoading

struct PcapCommand: ReportCommand {
    static let configuration = CommandConfiguration(
        commandName: "pcap",
        abstract: "Find problems in captured traffic.",
        discussion: """
              rcdoctor pcap incident.pcapng
              rcdoctor pcap ring.pcap0 ring.pcap1 ring.pcap2.gz
              rcdoctor pcap --filter 'host 10.0.0.15' incident.pcap
              sudo rcdoctor pcap --interface eth0 --duration 30s --filter 'port 7000'
              ssh node tcpdump -i any -U -w - 'port 7000' | rcdoctor pcap -

            Reads pcap and pcapng files, optionally compressed with gzip or zstd, and
            decodes VXLAN, Geneve, GRE and IP-in-IP tunnels. Protocols are recognized by
            content, not by port. Frame numbers match Wireshark's. Multiple captures are
            first merged by time. Passwords are never shown.

            Exit status: 0 no errors, 1 errors, 2 no readable Redis traffic or packets
            truncated by the snap length, 64 invalid filter, 66 unreadable, truncated or
            empty file (the readable part is still reported).
            """
    )

    @Argument(help: ArgumentHelp("Capture files. - is standard input.", valueName: "file"), completion: .file())
    var files: [String] = []

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Capture on this local interface (requires root or CAP_NET_RAW).", valueName: "name")
    )
    var interface: String?

    @Option(help: ArgumentHelp("Stop after this time: 30s, 2m. Default: until Ctrl-C.", valueName: "time"))
    var duration: TimeSpan?

    @Option(
        help: ArgumentHelp("Also write the packets to this file.", valueName: "file"),
        completion: .file()
    )
    var write: String?

    @Option(help: ArgumentHelp("Packet filter, in tcpdump syntax.", valueName: "bpf"))
    var filter: String?

    @Flag(help: "Include key names.")
    var includeUserData = false

    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    func validate() throws {
        if files.isEmpty, interface == nil {
            throw ValidationError(
                "specify a capture: rcdoctor pcap FILE, or an interface: rcdoctor pcap --interface lo"
            )
        }
        if interface != nil, !files.isEmpty { throw ValidationError("use capture files or --interface, not both") }
        if interface == nil, duration != nil || write != nil {
            throw ValidationError(
                "--duration and --write require --interface: rcdoctor pcap --interface lo --duration 30s"
            )
        }
        if files.count(where: { $0 == "-" }) > 1 { throw ValidationError("standard input can be read only once") }
    }

    func run() async throws {
        _ = try flags.files()
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        var sources = Sources()
        let traffic = try await traffic()
        sources.traffic = traffic
        sources.captures = interface.map { ["interface \($0)"] } ?? files
        let examination = try await ExaminationRun.examine(sources, with: book)
        let reports = ReportWriter(flags: flags)
        try await reports.write(examination, with: book)
        let failures = traffic.files.compactMap { $0.failure?.description }
        for failure in failures { Output.error("rcdoctor: \(failure)") }
        if !failures.isEmpty { throw ExitCode(ExitStatus.unreadableInput.rawValue) }
        try reports.exit(examination.diagnosis)
    }

    /// Reads everything, or until the operator interrupts.
    private func traffic() async throws -> TrafficSummary {
        if let interface {
            let live = LiveCapture(
                interface: interface,
                filter: filter,
                seconds: duration?.seconds,
                file: write,
                keepsUserData: includeUserData
            )
            return try await CaptureTask.run { try live.analyze($0) }
        }
        let run = CaptureRun(paths: files, filter: filter, keepsUserData: includeUserData)
        return try await CaptureTask.run { try run.analyze($0) }
    }
}

import ArgumentParser
import Capture
import Examination
import Facts
import Localization
import Platform
import RuleLoading

struct PcapCommand: ReportCommand {
    static let configuration = CommandConfiguration(
        commandName: "pcap",
        abstract: "Find problems in captured traffic, or list its requests.",
        discussion: """
              rcdoctor pcap incident.pcapng
              rcdoctor pcap ring.pcap0 ring.pcap1 ring.pcap2.gz
              rcdoctor pcap incident.pcap --from 14:03 --to 14:04
              rcdoctor pcap incident.pcap --requests --key 'user:42*'
              rcdoctor pcap --filter 'host 10.0.0.15' incident.pcap
              sudo rcdoctor pcap --interface eth0 --duration 30s --filter 'port 7000'
              ssh node tcpdump -i any -U -w - 'port 7000' | rcdoctor pcap -

            Reads pcap and pcapng files, optionally compressed (gzip, zstd, xz), and
            decodes VXLAN, Geneve, GRE and IP-in-IP tunnels. Protocols are recognized by
            content, not by port. Frame numbers match Wireshark's. Multiple captures are
            first merged by time. Values and passwords are never shown.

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

    @Option(
        help: ArgumentHelp("Stop after this time: 30s, 2m. Default: until Ctrl-C.", valueName: "duration")
    )
    var duration: TimeSpan?

    @Option(
        help: ArgumentHelp("Also write the packets to this file.", valueName: "file"),
        completion: .file()
    )
    var write: String?

    @Option(help: ArgumentHelp("Packet filter, in tcpdump syntax.", valueName: "bpf"))
    var filter: String?

    @Option(
        help: ArgumentHelp(
            "Begin at this time: 14:03 (UTC), 15:03:20+01:00, 2027-01-04T14:03Z, or 30s after the first packet.",
            valueName: "time"
        )
    )
    var from: CaptureTimeArgument?

    @Option(help: ArgumentHelp("End before this time, in the same forms.", valueName: "time"))
    var to: CaptureTimeArgument?

    @Flag(help: "Include key names and key patterns.")
    var includeUserData = false

    @OptionGroup(title: "Requests") var requestFlags: RequestFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    private var window: CaptureWindow { CaptureWindow(from: from?.bound, to: to?.bound) }

    // MARK: Validation

    func validate() throws {
        if interface == nil { try validateFileOptions() } else { try validateLiveOptions() }
        if requestFlags.listsRequests { try validateListingOptions() }
    }

    private func validateFileOptions() throws {
        guard !files.isEmpty else {
            throw ValidationError(
                "specify a capture: rcdoctor pcap FILE, or an interface: rcdoctor pcap --interface lo"
            )
        }
        guard duration == nil, write == nil else {
            throw ValidationError(
                "--duration and --write require --interface: rcdoctor pcap --interface lo --duration 30s"
            )
        }
        if files.count(where: { $0 == "-" }) > 1 { throw ValidationError("standard input can be read only once") }
    }

    private func validateLiveOptions() throws {
        guard files.isEmpty else { throw ValidationError("use capture files or --interface, not both") }
        guard window.isWholeCapture else {
            throw ValidationError("--from and --to select a part of a file. To limit a live capture, use --duration")
        }
    }

    private func validateListingOptions() throws {
        guard [.terminal, .json, .jsonl].contains(flags.format) else {
            throw ValidationError("requests are listed as a table, or with --json as one object for each line")
        }
        guard flags.reports.isEmpty, flags.save == nil else {
            throw ValidationError("--report and --save can't be combined with a list of requests")
        }
    }

    // MARK: Running

    func run() async throws {
        if requestFlags.listsRequests { try await listRequests() } else { try await printReport() }
    }

    private func printReport() async throws {
        // Invalid report files are rejected before the capture is read.
        _ = try flags.files()
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        let traffic = try await CaptureTask.run { progress in try readTraffic(progress: progress) }

        var sources = Sources()
        sources.traffic = traffic
        sources.captures = if let interface { ["interface \(interface)"] } else { files }
        let examination = try await ExaminationRun.examine(sources, with: book)

        let reports = ReportWriter(flags: flags)
        try await reports.write(examination, with: book)
        try requireCompleteFiles(traffic)
        try reports.exit(examination.diagnosis)
    }

    private func listRequests() async throws {
        let selection = requestFlags.selection(in: window, includesKeys: includeUserData)
        let (traffic, counts) = try await CaptureTask.run(showsProgress: false) { progress in
            let lines = RequestLines(format: flags.format == .terminal ? .table : .json, showsKeys: selection.showsKeys)
            let printer = SerialWorker<RequestLines, [ListedRequest]>(lines) { [print = Output.resultPrinter] in
                print($0.lines(for: $1))
            }
            defer { printer.finish() }
            let listing = RequestListing(selection, output: printer.add)
            // Reading stops when the output is closed, as by `head`.
            let traffic = try readTraffic(into: listing) { position in progress(position) && !Output.hasLostResult }
            return (traffic, listing.counts)
        }
        explainUnlistedRequests(counts, in: traffic)
        try requireCompleteFiles(traffic)
        if counts.examined == 0 {
            throw CommandError(.incomplete, traffic.unreadableReason ?? "the capture has no requests from clients")
        }
    }

    /// Tells on standard error why the list is empty or may be incomplete.
    private func explainUnlistedRequests(_ counts: RequestListing.Counts, in traffic: TrafficSummary) {
        // The caller reports a capture without requests as an error.
        guard counts.examined > 0 else { return }
        if counts.unchecked > 0 {
            Output.error(
                "rcdoctor: --key could not check all keys of \(counts.unchecked.plural("request")), "
                    + "because of their length or the snap length"
            )
        }
        if counts.listed == 0 {
            let period = [traffic.quality.firstAt, traffic.quality.lastAt].compactMap { $0 }.joined(separator: " to ")
            Output.error(
                "rcdoctor: no request matches. The capture has \(counts.examined.plural("request")), from \(period)"
            )
        }
        if traffic.quality.tlsConnections > 0 {
            let connections = traffic.quality.tlsConnections.plural("TLS connection")
            Output.error("rcdoctor: the requests on \(connections) can't be decoded, and are not listed")
        }
    }

    /// Reports each file that could not be read correctly, and then exits with an error.
    private func requireCompleteFiles(_ traffic: TrafficSummary) throws {
        let failures = traffic.files.compactMap { $0.failure?.description }
        for failure in failures { Output.error("rcdoctor: \(failure)") }
        if !failures.isEmpty { throw ExitCode(ExitStatus.unreadableInput.rawValue) }
    }

    /// Reads the files or the interface to the end, or until `progress` returns false.
    private func readTraffic(
        into listing: RequestListing? = nil,
        progress: (CaptureRun.Progress) -> Bool
    ) throws -> TrafficSummary {
        // Only a report needs statistics by key name. A listing takes the names from each request.
        let countsKeys = includeUserData && listing == nil
        if let interface {
            let live = LiveCapture(
                interface: interface,
                filter: filter,
                seconds: duration?.seconds,
                file: write,
                keepsUserData: countsKeys
            )
            return try live.analyze(listing: listing, progress)
        }
        var run = CaptureRun(paths: files, filter: filter, keepsUserData: countsKeys)
        // A listing applies the window itself, because it needs the packets outside it to match requests with replies.
        if listing == nil {
            run.window = window
            try run.includeOverlappingStalls(progress)
        }
        return try run.analyze(listing: listing, progress)
    }
}

import ArgumentParser
import Diagnosis
import Examination
import Nodes
import RuleFormat

/// Options that describe the application whose permissions are checked.
struct ClientFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Check that this ACL user may run the commands that clients send at startup (Redis 7.0+).",
            valueName: "name"
        )
    )
    var asUser: String?

    @Option(help: ArgumentHelp("The client library, for example redis-py or jedis.", valueName: "name"))
    var library: String?

    /// The library that `--library` names.
    func namedLibrary(in book: SymptomBook) throws -> ClientLibrary? {
        guard let name = library?.lowercased() else { return nil }
        if let library = book.libraries[name] { return library }
        let known = book.libraries.keys.sorted().joined(separator: ", ")
        throw CommandError(.usage, "--library: there is no library '\(name)'. Expected one of \(known).")
    }

    /// Returns `sources` with a probe of the application's permissions, if one was requested.
    func adding(to sources: Sources, flags: RuleFlags) throws -> Sources {
        guard asUser != nil || library != nil else { return sources }
        var sources = sources
        sources.client = ClientProbe(user: asUser, library: try namedLibrary(in: SymptomBook(flags)))
        return sources
    }
}

extension ClientProbe {
    /// - Parameter seconds: how long to measure; nil for the symptom's default.
    init(_ complaint: Complaint, seconds: Double? = nil) {
        self.init(user: complaint.user, library: complaint.library)
        let subject = complaint.symptom.measures.flatMap { LoadProbe.Subject(rawValue: $0.rawValue) }
        guard let usual = complaint.symptom.pingMilliseconds ?? (subject == nil ? nil : 5000) else { return }
        load = LoadProbe(time: seconds.map { .seconds($0) } ?? .milliseconds(usual), subject: subject)
        measuresOnlyWithQueues = subject == .queues && seconds == nil
    }

    /// Creates a probe of the library's startup commands, or of CLUSTER SLOTS if no library is given.
    init(user: String?, library: ClientLibrary?) {
        self.init()
        self.user = user
        self.library = library?.title
        commands = (library?.startupCommands ?? ["CLUSTER SLOTS"]).map { $0.split(separator: " ").map(String.init) }
    }
}

import ArgumentParser
import Capture
import ClusterModel

/// The options of `pcap` that list requests instead of printing a report.
struct RequestFlags: ParsableArguments {
    @Flag(help: "Print one line for each request instead of the report. The next three options imply this.")
    var requests = false

    @Option(
        name: .customLong("command"),
        parsing: .singleValue,
        help: ArgumentHelp("List only these commands: DEL,UNLINK or 'CONFIG SET'. Repeatable.", valueName: "name")
    )
    var commandLists: [String] = []

    @Option(
        name: .customLong("key"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "List only requests for keys that match, such as 'user:*', and FLUSHALL, FLUSHDB and SWAPDB. Repeatable.",
            valueName: "pattern"
        )
    )
    var keyPatterns: [String] = []

    @Option(help: ArgumentHelp("List only requests that waited longer: 5ms, 1s.", valueName: "duration"))
    var slowerThan: TimeSpan?

    var listsRequests: Bool { requests || !commandLists.isEmpty || !keyPatterns.isEmpty || slowerThan != nil }

    /// In capitals; `config|set` is accepted as in ACL rules.
    private var commands: [String] {
        commandLists.flatMap { $0.uppercased().split(separator: ",") }.map { name in
            name.split { $0 == " " || $0 == "|" }.joined(separator: " ")
        }
    }

    func validate() throws {
        for name in commands {
            let words = name.split(separator: " ").map(String.init)
            let isModuleCommand = name.contains(".")
            let isContainer = ServerCommand.containers[name] != nil
            guard isModuleCommand || isContainer || ServerCommand.find(words) != nil else {
                throw ValidationError("--command: \(name) is not a command of Redis or Valkey")
            }
        }
    }

    func selection(in window: CaptureWindow, includesKeys: Bool) -> RequestSelection {
        var selection = RequestSelection()
        selection.commands = Set(commands)
        selection.keyPatterns = keyPatterns
        selection.slowerThan = slowerThan?.nanoseconds
        selection.window = window
        selection.includesKeys = includesKeys
        return selection
    }
}

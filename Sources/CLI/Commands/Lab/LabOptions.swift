import ArgumentParser
import Lab

/// Options shared by all lab subcommands.
struct LabOptions: ParsableArguments {
    @Option(
        name: .customLong("dir"),
        help: ArgumentHelp(
            "Lab directory (default: $XDG_STATE_HOME/rcdoctor/lab or ~/.local/state/rcdoctor/lab).",
            valueName: "directory"
        ),
        completion: .directory
    )
    var path: String?

    var directory: LabDirectory { path.map { LabDirectory($0) } ?? .standard() }

    func open() throws(LabError) -> Lab { try Lab.open(directory) }
}

import ArgumentParser

/// Which rules run, and which findings are already known.
struct RuleFlags: ParsableArguments {
    @Option(
        name: .customLong("rules"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Add the rules in this folder; they override others of the same id. Repeatable.",
            valueName: "folder"
        ),
        completion: .directory
    )
    var folders: [String] = []

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp("Leave out this rule. Repeatable.", valueName: "rule"),
        completion: Completions.rules
    )
    var ignore: [String] = []

    @Option(
        help: ArgumentHelp(
            "Read settings from this file, not from .rcdoctor.yaml and $XDG_CONFIG_HOME/rcdoctor/config.yaml.",
            valueName: "file"
        ),
        completion: .file(extensions: ["yaml", "yml"])
    )
    var config: String?

    @Option(
        help: ArgumentHelp("Count only findings that this snapshot does not have.", valueName: "file.rcd"),
        completion: Completions.snapshot
    )
    var baseline: String?
}

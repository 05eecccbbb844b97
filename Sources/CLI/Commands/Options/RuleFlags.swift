import ArgumentParser
import Examination
import Localization
import RuleFormat
import RuleLoading

/// Which rules run, and which findings are already known.
struct RuleFlags: ParsableArguments {
    @Option(
        name: .customLong("rules"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Load the rules in this directory. They override rules with the same ID. Repeatable.",
            valueName: "directory"
        ),
        completion: .directory
    )
    var directories: [String] = []

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp("Leave this rule out of reports and plans. Repeatable.", valueName: "rule"),
        completion: Completions.rules
    )
    var ignore: [String] = []

    @Option(
        name: .customLong("override"),
        parsing: .singleValue,
        help: ArgumentHelp("Permit the work that this rule's findings block. Repeatable.", valueName: "rule"),
        completion: Completions.rules
    )
    var overrides: [String] = []

    @Option(
        help: ArgumentHelp(
            "Read settings from this file instead of .rcdoctor.yaml and $XDG_CONFIG_HOME/rcdoctor/config.yaml.",
            valueName: "file"
        ),
        completion: .file(extensions: ["yaml", "yml"])
    )
    var config: String?

    @Option(
        help: ArgumentHelp("Ignore findings that are already in this snapshot.", valueName: "file.rcd"),
        completion: Completions.snapshot
    )
    var baseline: String?

    /// The given options, quoted for use in suggested commands.
    var arguments: [String] {
        let options: [(String, [String?])] = [
            ("--rules", directories), ("--ignore", ignore), ("--config", [config]), ("--baseline", [baseline]),
            ("--override", overrides),
        ]
        return options.flatMap { name, values in values.compactMap(\.self).flatMap { [name, Shell.path($0)] } }
    }
}

extension RuleBook {
    /// Loads the rules selected by the settings and `flags`, and prints warnings to standard error.
    init(_ flags: RuleFlags, language: Language = .english) throws {
        try self.init(
            settings: SettingsFiles(flags.config).read(),
            directories: flags.directories,
            ignoring: flags.ignore,
            overriding: flags.overrides,
            baseline: flags.baseline,
            language: language
        )
        warnings.forEach(Output.error)
    }

    /// Throws if a rule can't be read, for the commands whose work a rule may block.
    func requireAllBlockers() throws(CommandError) {
        guard let id = unknownBlockers.first else { return }
        throw CommandError(
            .unreadableInput,
            localized: "the rule \(id) can't be read, and may block this work. Correct it, or add --override \(id)"
        )
    }

    var examiner: Examiner { examiner(toolVersion: Version.text) }
}

extension SymptomBook {
    /// Loads the symptoms, including those in the directories named by the settings and by `--rules`.
    init(_ flags: RuleFlags) throws {
        let (book, problems) = try Self.read(
            directories: SettingsFiles(flags.config).read().directories + flags.directories
        )
        for problem in problems { Output.error(problem.description) }
        self = book
    }
}

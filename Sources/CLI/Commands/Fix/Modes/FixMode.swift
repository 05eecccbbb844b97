/// One of the things that `fix` does; the options select exactly one.
protocol FixMode {
    /// The option that selects the mode; nil for the default.
    var option: FixOption? { get }
    var acceptedOptions: Set<FixOption> { get }

    /// Throws `ValidationError` if the values of the options don't suit this mode.
    func validate() throws
    func run() async throws
}

extension FixMode {
    func validate() throws {}
}

/// The options of `fix` that only some modes accept.
enum FixOption: String, CaseIterable, CustomStringConvertible {
    case undo, resume, restore
    case planOut = "plan-out"
    case plan, apply, yes, allow, confirm, only, gone
    case keepBoth = "keep-both"
    case server, slots, match, replace, prefix

    /// A dry run ignores these, so that any command can be tried without `--apply`.
    static let confirming: Set<Self> = [.yes, .allow, .confirm]
    /// These decide what a new plan contains.
    static let planning: Set<Self> = [.only, .gone, .keepBoth]

    var description: String { "--" + rawValue }
    var makesChanges: Bool { [.apply, .undo, .resume, .restore].contains(self) }
}

import Platform

/// The variables and the working directory of a shell, and the expansion of words with them.
struct ScriptScope {
    private static let maxWordBytes = 1 << 14
    /// The start of a longer word is kept, because it may name the variable of an assignment.
    private static let keptPrefixLength = 200

    /// A variable that is not listed is unknown, since the image or the caller may set it.
    var variables: Variables
    var exported: Set<String>
    var directory: PartialText
    /// `$0`; nil if it is unknown.
    var script: String?
    /// `$@`.
    var arguments = [PartialText.unknown]
    var functions: [String: [ScriptStatement]] = [:]
    var hasExited = false
    /// Why the remaining commands may not run as they are written, for example after a conditional `exit`.
    var uncertainty: Omission.Cause?

    init(environment: Variables, directory: PartialText) {
        variables = environment
        exported = Set(environment.values.keys)
        self.directory = directory
    }

    /// The variables that a child process inherits.
    var environment: Variables {
        Variables(values: variables.values.filter { exported.contains($0.key) }, isOpen: variables.isOpen)
    }

    /// Resolves a file name; the result keeps the unknown parts.
    func path(_ name: PartialText) -> PartialText {
        let path = name.startsWithUnknown ? name : name.absolutePath(in: directory)
        let leavesUnknownDirectory = !path.isKnown && path.split(separator: "/").contains("..")
        return leavesUnknownDirectory ? "\(.unknown)/\(path.fileName)" : path.normalizedPath
    }

    /// The word as one text, as in an assignment.
    func text(of word: ScriptToken) -> SourceText {
        var text: PartialText = ""
        for part in word.parts {
            text += value(of: part)
            guard text.byteCount < Self.maxWordBytes else {
                let start = text.map { String($0.prefix(Self.keptPrefixLength)) }
                return SourceText("\(start)\(.unknown)", at: word.place)
            }
        }
        return SourceText(text, at: word.place)
    }

    /// The arguments that a word becomes.
    func fields(of word: ScriptToken) -> [SourceText] {
        if [#""$@""#, #""${@}""#].contains(word.source) { return arguments.map { SourceText($0, at: word.place) } }
        for part in word.parts {
            guard case .variable(_, isQuoted: false) = part else { continue }
            let value = value(of: part)
            let isPattern = FileTree.isPattern(value.rendered)
            if word.parts.count == 1, !isPattern {
                return value.splitAtWhitespace().map { SourceText($0, at: word.place) }
            }
            if isPattern || value.rendered.contains(where: \.isWhitespace) {
                return [SourceText(.unknown, at: word.place)]
            }
        }
        return [text(of: word)]
    }

    private func value(of part: ScriptToken.Part) -> PartialText {
        switch part {
        case .text(let text): text
        case .variable("PWD", _), .substitution("pwd"): directory
        case .variable("0%/*", _): scriptDirectory
        case .variable("@", _): arguments.joined(separator: " ")
        case .variable(let name, _): variables[name] ?? .unknown
        case .substitution(let commands): Self.printsScriptDirectory(commands) ? scriptDirectory : .unknown
        }
    }

    private var scriptDirectory: PartialText { script.map { PartialText(FilePath.directory(of: $0)) } ?? .unknown }

    /// Whether the commands are one of the usual ways to find the directory of the script.
    private static func printsScriptDirectory(_ commands: PartialText) -> Bool {
        guard commands.mentions("dirname") else { return false }
        let essentials = commands.rendered.replacing(#/["{}\s]|--|-P|\[0\]|&?>\s*/dev/null|2>&1/#, with: "")
        let idioms = [
            "dirname$0", "dirname$(readlink-f$0)", "dirname$(realpath$0)", "cd$(dirname$0)&&pwd", "cd$(dirname$0);pwd",
            "cd`dirname$0`;pwd",
        ]
        return idioms.contains(essentials.replacing("BASH_SOURCE", with: "0"))
    }
}

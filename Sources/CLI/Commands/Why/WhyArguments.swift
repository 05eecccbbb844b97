import Diagnosis
import Foundation
import RuleFormat

/// The positional arguments of `why`: one message or symptom, before or after the targets.
struct WhyArguments {
    /// The text, a file that contains it, or `-` for standard input.
    let message: String
    let targets: [String]

    /// Chooses the message; if nothing identifies it, the first argument is the message.
    ///
    /// - Parameters:
    ///   - arguments: at least one.
    ///   - clusters: the value of `--clusters`.
    ///   - book: the known symptoms.
    init(_ arguments: [String], clusters: String?, book: SymptomBook) {
        func isPath(_ word: String) -> Bool { word == "-" || SavedScan.isFile(word) && !isServer(word) }
        func isServer(_ word: String) -> Bool {
            guard !word.contains(where: \.isWhitespace) else { return false }
            return Self.isAddress(word) || NamedCluster.isName(word, in: clusters)
        }
        let texts = arguments.indices.filter { !isPath(arguments[$0]) && !isServer(arguments[$0]) }

        // A symptom such as `no failover` may be typed without quotes.
        let phrase = texts.map { arguments[$0] }.joined(separator: " ")
        if texts.count > 1, Complaint(phrase, book: book)?.isExactMatch == true {
            message = phrase
            targets = arguments.indices.filter { !texts.contains($0) }.map { arguments[$0] }
            return
        }
        let sentence = texts.first { arguments[$0].contains(where: \.isWhitespace) }
        let known = sentence ?? texts.first { Complaint(arguments[$0], book: book) != nil }
        let file = arguments.firstIndex { isPath($0) && Self.mayHoldMessage($0) }
        let beginsWithTarget = isServer(arguments[0]) || isPath(arguments[0]) && file != 0
        let index = known ?? (beginsWithTarget ? file ?? texts.first : nil) ?? 0
        message = arguments[index]
        targets = arguments.indices.filter { $0 != index }.map { arguments[$0] }
    }

    /// Whether a word is a URI or a socket, or has a port.
    private static func isAddress(_ word: String) -> Bool {
        word.contains("://") || FileTargets.isSocket(word) || Target.endpoints(inList: word[...]) != nil
    }

    private static func mayHoldMessage(_ path: String) -> Bool {
        var isDirectory: ObjCBool = false
        _ = FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
        return !isDirectory.boolValue && !path.hasSuffix(".rcd")
    }
}

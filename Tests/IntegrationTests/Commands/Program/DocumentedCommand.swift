import Foundation

/// A command of a Markdown page with the output that the page shows; CONTRIBUTING.md describes the notation.
struct DocumentedCommand {
    /// What may differ between the documented output and the real output, apart from white space.
    enum Tolerance {
        /// redis-cli assigns replicas at random, and the server's version depends on the system.
        case addressesAndVersions
        /// Also counts, sizes, times and IDs.
        case allNumbers
    }

    var text: String
    var output = ""

    /// Whether the command may be repeated while the servers settle.
    var isRepeatable: Bool { !output.isEmpty && !text.contains(/--apply|--cluster (create|add-node|rebalance)/) }

    private var continuesOnNextLine: Bool {
        text.hasSuffix("\\") || (text.hasPrefix("for ") && !text.hasSuffix("done"))
    }

    /// The commands of the page's `console` blocks and setup comments, in order.
    static func all(in page: String) -> [DocumentedCommand] {
        var commands: [DocumentedCommand] = []
        var isInTestedBlock = false
        var previousLine: Substring = ""
        for line in page.split(separator: "\n") {
            if line.hasPrefix("```") {
                isInTestedBlock = line == "```console" && !previousLine.hasPrefix("<!-- not tested: ")
            } else if let setup = line.wholeMatch(of: /<!-- \$ (.*) -->/) {
                commands.append(DocumentedCommand(text: String(setup.1)))
            } else if isInTestedBlock, line.hasPrefix("$ ") {
                commands.append(DocumentedCommand(text: String(line.dropFirst(2))))
            } else if isInTestedBlock, var last = commands.popLast() {
                if last.continuesOnNextLine {
                    last.text += "\n" + line
                } else {
                    last.output += line + "\n"
                }
                commands.append(last)
            }
            previousLine = line
        }
        return commands
    }

    /// The first piece of the documented output, between ellipses, that the real output lacks.
    func firstMissingPiece(in realOutput: String, tolerating tolerance: Tolerance) -> String? {
        var rest = Self.normalized(realOutput, tolerating: tolerance)[...]
        for piece in output.components(separatedBy: "…") {
            let expected = Self.normalized(piece, tolerating: tolerance)
            if expected.isEmpty { continue }
            guard let range = rest.range(of: expected) else { return piece }
            rest = rest[range.upperBound...]
        }
        return nil
    }

    private static func normalized(_ text: String, tolerating tolerance: Tolerance) -> String {
        let variableParts =
            switch tolerance {
            case .addressesAndVersions: /[0-9]+(?:\.[0-9]+){2,3}(?::[0-9]+)?/
            case .allNumbers: /\b[0-9a-f]{8,}\b|[0-9]+(?:[.,][0-9]+)*(?:\s*(?:µs|ms|s|[KMG]i?B|[KMGB])\b)?/
            }
        // Longer numbers move the line breaks, and with them the bars that continue a wrapped line.
        return text.replacing(variableParts.wordBoundaryKind(.simple), with: "#")
            .filter { !$0.isWhitespace && $0 != "│" }
    }
}

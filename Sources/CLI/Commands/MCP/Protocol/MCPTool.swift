import Platform
package import Reports
import UserText

/// A read-only function that an assistant may call, which answers with text.
package struct MCPTool: Sendable {
    package struct Parameter: Sendable {
        package enum Kind: Sendable {
            /// A string of at most this many UTF-8 bytes.
            case text(Int)
            case choice([String])
            case flag
            case number(ClosedRange<Int>)
        }

        let name: String
        let meaning: String
        let kind: Kind
        let isRequired: Bool

        package init(name: String, meaning: String, kind: Kind = .text(200), isRequired: Bool = false) {
            self.name = name
            self.meaning = meaning
            self.kind = kind
            self.isRequired = isRequired
        }
    }

    private struct ArgumentError: Error, CustomStringConvertible {
        let description: String
    }

    /// The longest answer, in characters: about 4,000 tokens.
    private static let maxLength = 16_000

    let name: String
    let meaning: String
    let parameters: [Parameter]
    /// Appended to a truncated result to explain how to get the rest.
    let truncationHint: String
    /// Called only with arguments that passed validation.
    let run: @Sendable (JSONValue) async throws -> String

    package init(
        name: String,
        meaning: String,
        parameters: [Parameter],
        truncationHint: String,
        run: @escaping @Sendable (JSONValue) async throws -> String
    ) {
        self.name = name
        self.meaning = meaning
        self.parameters = parameters
        self.truncationHint = truncationHint
        self.run = run
    }

    /// Its entry in `tools/list`.
    var description: JSONValue {
        [
            "name": .string(name),
            "description": .string(meaning),
            "inputSchema": [
                "type": "object",
                "properties": .object(Dictionary(parameters.map { ($0.name, $0.schema) }) { $1 }),
                "required": .strings(parameters.filter(\.isRequired).map(\.name)),
                "additionalProperties": false,
            ],
            "annotations": ["readOnlyHint": true, "openWorldHint": false],
        ]
    }

    /// Runs the tool; invalid arguments produce an error result, so that the model can correct them.
    func answer(_ arguments: JSONValue) async -> (text: String, isError: Bool) {
        do {
            try check(arguments)
            return (shortened(try await run(arguments)), false)
        } catch {
            return (shortened("\(error)".printableLines), true)
        }
    }

    private func check(_ arguments: JSONValue) throws {
        guard case .object(let given) = arguments, Set(given.keys).isSubset(of: parameters.map(\.name)) else {
            throw ArgumentError(
                description: "\(name) takes only these arguments: \(parameters.map(\.name).joined(separator: ", "))."
            )
        }
        for parameter in parameters {
            let value = given[parameter.name] ?? .null
            guard !parameter.accepts(value), value != .null || parameter.isRequired else { continue }
            throw ArgumentError(description: "\(parameter.name) must be \(parameter.expectation).")
        }
    }

    private func shortened(_ text: String) -> String {
        let characters = text.unicodeScalars
        guard characters.count > Self.maxLength else { return text }
        let start = characters.prefix(Self.maxLength)
        let kept = start[..<(start.suffix(500).lastIndex(of: "\n") ?? start.endIndex)]
        let missing = characters.count - kept.count
        return
            """
            \(String(kept))\n\n[Truncated: \(missing) of \(characters.count) characters are not shown. \
            \(truncationHint)]\n
            """
    }
}

extension MCPTool.Parameter {
    fileprivate var schema: JSONValue {
        let meaning = JSONValue.string(meaning)
        return switch kind {
        case .text(let length): ["type": "string", "maxLength": .integer(length), "description": meaning]
        case .choice(let choices): ["type": "string", "enum": .strings(choices), "description": meaning]
        case .flag: ["type": "boolean", "description": meaning]
        case .number(let range):
            [
                "type": "integer", "minimum": .integer(range.lowerBound), "maximum": .integer(range.upperBound),
                "description": meaning,
            ]
        }
    }

    fileprivate var expectation: String {
        switch kind {
        case .text(let length): "a string of at most \(length) bytes"
        case .choice(let choices): "one of: \(choices.joined(separator: ", "))"
        case .flag: "true or false"
        case .number(let range): "an integer from \(range.lowerBound) to \(range.upperBound)"
        }
    }

    fileprivate func accepts(_ value: JSONValue) -> Bool {
        switch (kind, value) {
        case (.text(let length), .string(let text)): text.utf8.count <= length
        case (.flag, .bool): true
        case (.choice(let choices), .string(let word)): choices.contains(word)
        case (.number(let range), .integer(let number)): range.contains(number)
        default: false
        }
    }
}

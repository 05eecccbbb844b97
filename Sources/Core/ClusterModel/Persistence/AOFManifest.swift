/// The list of files that make up an AOF from 7.0 on.
///
/// Lines `file NAME seq N type b|h|i`: base, history (to be deleted), incremental. Source: `aofLoadManifestFromFile` in
/// `aof.c`.
package struct AOFManifest: Sendable, Hashable {
    package enum Kind: String, Sendable, Hashable {
        case base = "b"
        case history = "h"
        case incremental = "i"
    }

    package struct Entry: Sendable, Hashable {
        package let name: String
        package let sequence: Int
        package let kind: Kind
    }

    package private(set) var entries: [Entry] = []
    /// The first error that would stop a server from starting.
    package private(set) var problem: String?

    package init(_ text: String) {
        text.forEachLine { number, line in
            guard problem == nil, line.first != UInt8(ascii: "#") else { return }
            if let entry = Self.entry(line) {
                add(entry, number: number)
            } else {
                problem = "line \(number) is not 'file NAME seq NUMBER type LETTER'"
            }
        }
        if problem == nil, entries.isEmpty { problem = "it lists no files" }
        if problem == nil, text.utf8.last != UInt8(ascii: "\n") {
            problem = "its last line does not end with a newline"
        }
    }

    package var base: Entry? { entries.first { $0.kind == .base } }
    package var incremental: [Entry] { entries.filter { $0.kind == .incremental } }

    private mutating func add(_ entry: Entry, number: Int) {
        if entry.kind == .base, base != nil {
            problem = "line \(number) lists a second base file"
        } else if entry.kind == .incremental, let last = incremental.last, entry.sequence <= last.sequence {
            problem = "line \(number) is out of sequence"
        } else {
            entries.append(entry)
        }
    }

    /// Pairs of a key and a value, in any order; unknown keys are for future versions.
    private static func entry(_ line: Bytes) -> Entry? {
        guard let fields = ArgumentSplitter.split(line), fields.count >= 6, fields.count.isMultiple(of: 2) else {
            return nil
        }
        let texts = fields.map { String(decoding: $0.value, as: UTF8.self) }
        var pairs: [String: String] = [:]
        for index in stride(from: 0, to: texts.count, by: 2) { pairs[texts[index].lowercased()] = texts[index + 1] }
        guard let name = pairs["file"], !name.contains("/"), let sequence = pairs["seq"].flatMap({ Int($0) }),
            sequence > 0,
            let kind = pairs["type"].flatMap({ Kind(rawValue: $0) })
        else { return nil }
        return Entry(name: name, sequence: sequence, kind: kind)
    }
}

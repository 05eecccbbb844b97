/// The lines of a pasted text from which nothing was read.
package struct SkippedLines: Sendable {
    /// Why lines were skipped; the raw value is shown in reports.
    package enum Reason: String, Sendable, CaseIterable {
        case prose = "not recognized as command output, log lines or configuration"
        case unknownOutput = "output in a format that rcdoctor does not read"
        case errorMessage = "an error message; to find its cause, pass it to rcdoctor why"
        case tooManyReplies = "too many replies or logs in one text; scan them separately"
        case tooManyFiles = "too many files in one text; scan them separately"
    }

    /// Line numbers, from 1.
    private var ranges: [Reason: [ClosedRange<Int>]] = [:]

    private static let maxListedRanges = 12

    package var isEmpty: Bool { ranges.isEmpty }

    /// - Parameter previous: the last line before them that is not blank; a range that ends there is extended.
    mutating func add(_ lines: ClosedRange<Int>, after previous: Int, reason: Reason) {
        var added = lines
        if let last = ranges[reason]?.last, (previous...lines.upperBound).contains(last.upperBound) {
            ranges[reason]?.removeLast()
            added = last.lowerBound...lines.upperBound
        }
        ranges[reason, default: []].append(added)
    }

    /// Returns a text such as `line 4` or `lines 1-3, 9`; nil if no line was skipped for this reason.
    package func description(for reason: Reason) -> String? {
        guard let all = ranges[reason]?.sorted(by: { $0.lowerBound < $1.lowerBound }) else { return nil }
        let listed = all.prefix(Self.maxListedRanges).map {
            $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)"
        }
        let restCount = all.dropFirst(Self.maxListedRanges).reduce(0) { $0 + $1.count }
        let noun = all.map(\.count) == [1] ? "line" : "lines"
        return "\(noun) \(listed.joined(separator: ", "))" + (restCount > 0 ? " and \(restCount) more" : "")
    }
}

/// The last write commands of an AOF, as hashes that are valid only within this process.
///
/// A master and its replica append the same write commands. The commands that each server adds by itself are left out:
/// SELECT, MULTI, EXEC and timestamps. So are an incomplete last command and transaction, which a server does not load.
package struct AOFCommands: Sendable {
    /// A place between two commands.
    package struct Position: Sendable, Hashable {
        /// The index of the file, in the order of loading.
        package let file: Int
        /// Bytes from the beginning of the file.
        package let offset: Int
    }

    struct Command: Sendable {
        let hash: Int
        /// For a command in a transaction, the end of the transaction.
        var end: Position
    }

    private(set) var commands: [Command] = []
    /// Before 7.0, each server computes the expiration times in its AOF from its own clock.
    private let ignoresExpirationTimes: Bool

    package init(ignoringExpirationTimes: Bool = false) { ignoresExpirationTimes = ignoringExpirationTimes }

    /// Adds the commands in the last bytes of the next file, which may begin within a command or an RDB preamble.
    ///
    /// - Parameter offset: where these bytes begin in the file.
    package mutating func append(_ bytes: [UInt8], ofFile file: Int, at offset: Int) {
        var position = offset == 0 ? 0 : Self.nextStart(in: bytes, after: 0)
        var transactionStart: Int?
        var arguments: [Range<Int>] = []
        while position < bytes.count {
            let start = position
            if bytes[start] == UInt8(ascii: "#"), let end = bytes[start...].firstIndex(of: 0x0A) {
                position = end + 1
                continue
            }
            arguments.removeAll(keepingCapacity: true)
            let isCommand = bytes[start] == UInt8(ascii: "*")
            let result = isCommand ? AOFTail.command(bytes, position: &position) { arguments.append($0) } : .junk
            if result == .truncated { break }
            guard result == .whole else {
                // What came before only looked like commands.
                commands = []
                transactionStart = nil
                position = Self.nextStart(in: bytes, after: start)
                continue
            }
            let end = Position(file: file, offset: offset + position)
            switch Self.keyword(bytes[arguments[0]]) {
            case "SELECT": break
            case "MULTI": transactionStart = commands.count
            case "EXEC":
                for index in (transactionStart ?? commands.count)..<commands.count { commands[index].end = end }
                transactionStart = nil
            case let name:
                let hash = hash(of: arguments, in: bytes, named: name)
                commands.append(Command(hash: hash, end: end))
            }
        }
        if let transactionStart { commands.removeSubrange(transactionStart...) }
    }

    private func hash(of arguments: [Range<Int>], in bytes: [UInt8], named name: String) -> Int {
        var compared = arguments.dropFirst()
        if ignoresExpirationTimes {
            let isTimedSet = name == "SET" && arguments.count == 5 && Self.keyword(bytes[arguments[3]]) == "PXAT"
            if name == "PEXPIREAT" || isTimedSet { compared = compared.dropLast() }
        }
        var hasher = Hasher()
        hasher.combine(name)
        bytes.withUnsafeBytes { buffer in
            for range in compared {
                hasher.combine(range.count)
                hasher.combine(bytes: UnsafeRawBufferPointer(rebasing: buffer[range]))
            }
        }
        return hasher.finalize()
    }

    private static func keyword(_ bytes: ArraySlice<UInt8>) -> String {
        String(decoding: bytes, as: UTF8.self).uppercased()
    }

    /// The next place where a command may begin; unlike a line, the first command follows an RDB preamble directly.
    private static func nextStart(in bytes: [UInt8], after position: Int) -> Int {
        var index = position + 1
        while index < bytes.count {
            if AOFTail.isCommandStart(bytes, at: index) { return index }
            index += 1
        }
        return bytes.count
    }
}

// MARK: - Comparing two AOFs

extension AOFCommands {
    /// How two AOFs are related.
    package enum Relation: Sendable, Hashable {
        /// One AOF has the last commands of the other, in exactly one place.
        case continued(Continuation)
        /// After a common history, each AOF has this many commands that the other lacks.
        case forked(first: Int, second: Int)
        case unrelated
    }

    /// The place in one AOF at which another one ends.
    package struct Continuation: Sendable, Hashable {
        /// Whether the first AOF is the one that goes on.
        package let isInFirst: Bool
        package let position: Position
        /// The number of commands after that place.
        package let laterCommands: Int
        /// Whether enough commands agree; otherwise, the datasets at that place still have to be compared.
        package let isProof: Bool
    }

    /// How many commands must agree to prove a common history, half of them different from each other.
    ///
    /// An application may repeat a few commands at any time, however large they are.
    private static let proofCommands = 1000
    /// How many commands must agree to show a fork, if an AOF has no earlier ones.
    private static let minCommandsBeforeFork = 8

    package static func relation(of first: AOFCommands, to second: AOFCommands) -> Relation {
        let inFirst = first.matches(ofEndOf: second)
        let inSecond = second.matches(ofEndOf: first)
        // A workload that repeats itself matches in several places, or in both directions, and proves nothing.
        switch (inFirst.count, inSecond.count) {
        case (1, 0): return .continued(first.continuation(after: inFirst[0], isInFirst: true))
        case (0, 1): return .continued(second.continuation(after: inSecond[0], isInFirst: false))
        case (1, 1)
        where inFirst[0].index == first.commands.count - 1 && inSecond[0].index == second.commands.count - 1:
            return .continued(first.continuation(after: inFirst[0], isInFirst: true))
        case (0, 0): return first.fork(from: second)
        default:
            // If both AOFs began with the same dataset, the shorter one is the beginning of the longer one.
            let isInFirst = first.commands.count >= second.commands.count
            let (longer, shorter) = isInFirst ? (first, second) : (second, first)
            guard longer.commands.starts(with: shorter.commands, by: { $0.hash == $1.hash }) else { return .unrelated }
            return .continued(
                longer.continuation(after: Match(index: shorter.commands.count - 1), isInFirst: isInFirst)
            )
        }
    }

    /// Commands that agree with those of another AOF, back from `index`.
    private struct Match {
        let index: Int
        var commands = 0
    }

    private func continuation(after match: Match, isInFirst: Bool) -> Continuation {
        let distinct = Set(commands[...match.index].suffix(match.commands).map(\.hash))
        return Continuation(
            isInFirst: isInFirst,
            position: commands[match.index].end,
            laterCommands: commands.count - 1 - match.index,
            isProof: match.commands == Self.proofCommands && distinct.count * 2 >= match.commands
        )
    }

    /// Nil unless `proofCommands` agree, or all commands back to the beginning of either AOF.
    private func match(endingAt index: Int, with other: AOFCommands, at otherIndex: Int) -> Match? {
        var match = Match(index: index)
        while match.commands < Self.proofCommands, match.commands <= min(index, otherIndex) {
            let isEqual = commands[index - match.commands].hash == other.commands[otherIndex - match.commands].hash
            guard isEqual else { return nil }
            match.commands += 1
        }
        return match
    }

    /// Up to two of the places at which this AOF has the last commands of the other.
    private func matches(ofEndOf other: AOFCommands) -> [Match] {
        guard let last = other.commands.indices.last else { return [] }
        var found: [Match] = []
        for index in commands.indices.reversed() where found.count < 2 {
            if let match = match(endingAt: index, with: other, at: last) { found.append(match) }
        }
        return found
    }

    /// Looks for the end of a common history, from the commands that occur only once in the other AOF.
    private func fork(from other: AOFCommands) -> Relation {
        let repeated = -1
        let places = Dictionary(zip(other.commands.lazy.map(\.hash), 0...)) { _, _ in repeated }
        for index in commands.indices.reversed() {
            guard let otherIndex = places[commands[index].hash], otherIndex != repeated,
                let match = match(endingAt: index, with: other, at: otherIndex)
            else { continue }
            let beginAlike = index == otherIndex && match.commands > index
            guard match.commands >= Self.minCommandsBeforeFork || beginAlike else { continue }
            let rest = commands[index...]
            let otherRest = other.commands[otherIndex...]
            let common = zip(rest, otherRest).prefix { $0.hash == $1.hash }.count
            return .forked(first: rest.count - common, second: otherRest.count - common)
        }
        return .unrelated
    }
}

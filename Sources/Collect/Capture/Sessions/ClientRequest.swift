import RESP

/// The arguments of a request in captured bytes; valid until ``RESPStream`` reads the next request.
///
/// Argument 0 is the name of the command.
struct ClientRequest {
    let bytes: UnsafeRawPointer
    let size: Int
    /// The number of arguments that the request announces.
    let argumentCount: Int
    /// Whether the request continues beyond these bytes.
    let isIncomplete: Bool
    /// The positions of the first `rangeCount` arguments.
    private let ranges: UnsafeMutablePointer<RESPArgumentRange>
    private let rangeCount: Int

    @inline(__always)
    init(bytes: UnsafeRawPointer, size: Int, skim: RESPSkim, ranges: UnsafeMutablePointer<RESPArgumentRange>) {
        self.bytes = bytes
        self.size = size
        self.ranges = ranges
        argumentCount = skim.count
        isIncomplete = skim.remaining > 0 || skim.bytesToSkip > 0
        rangeCount = skim.recordedArguments
    }

    // MARK: Arguments

    /// An argument; nil if it is missing or incomplete.
    @inline(__always)
    func argument(_ index: Int) -> UnsafeRawBufferPointer? {
        guard index < rangeCount else { return nil }
        let range = ranges[index]
        guard range.offset &+ range.length <= size else { return nil }
        return UnsafeRawBufferPointer(start: bytes + range.offset, count: range.length)
    }

    /// An argument as text; nil if it is missing or incomplete.
    func text(at index: Int) -> String? {
        argument(index).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Whether an argument is this uppercase word, ignoring the case of the argument.
    func hasWord(_ word: StaticString, at index: Int) -> Bool {
        guard let argument = argument(index), argument.count == word.utf8CodeUnitCount else { return false }
        return argument.indices.allSatisfy { CommandTable.upper(argument[$0]) == word.utf8Start[$0] }
    }

    /// All complete arguments; of an inline command, only those whose position was recorded.
    var allArguments: [UnsafeRawBufferPointer] {
        var arguments = (0..<rangeCount).compactMap { argument($0) }
        let mayHaveUnrecordedArguments = arguments.count == RESPSkim.argumentLimit
        guard mayHaveUnrecordedArguments, bytes.byte(0) == RESPMarker.array else { return arguments }

        // The further arguments are bulk strings: a header line, the content, and CR LF.
        let lineEndLength = 2
        let lastRecorded = ranges[arguments.count - 1]
        var position = lastRecorded.offset + lastRecorded.length + lineEndLength
        var skim = RESPSkim()
        while arguments.count < argumentCount, position < size {
            let length = skim.reply(bytes + position, count: size - position)
            // An incomplete or invalid string has no positive length, so the element is empty and the loop ends.
            let element = UnsafeRawBufferPointer(start: bytes + position, count: max(0, length))
            guard let headerEnd = element.firstIndex(of: RESPMarker.lineFeed) else { break }
            arguments.append(UnsafeRawBufferPointer(rebasing: element[(headerEnd + 1)...].dropLast(lineEndLength)))
            position += length
        }
        return arguments
    }

    // MARK: Options

    /// The index of an option of HELLO, MIGRATE, XREAD or XREADGROUP; nil if absent.
    ///
    /// The values of options are skipped, because a user, a group or a key may have the name of an option.
    func index(ofOption option: StaticString) -> Int? {
        // The host, port, key, database and timeout precede the options of MIGRATE.
        var index = hasWord("MIGRATE", at: 0) ? 6 : 1
        while index < rangeCount {
            if hasWord(option, at: index) { return index }
            // No options follow these two words.
            if hasWord("KEYS", at: index) || hasWord("STREAMS", at: index) { return nil }
            index += 1 + valueCount(ofOptionAt: index)
        }
        return nil
    }

    func hasOption(_ option: StaticString) -> Bool { index(ofOption: option) != nil }

    /// How many arguments to skip after an option, because they are names or passwords.
    private func valueCount(ofOptionAt index: Int) -> Int {
        if hasWord("AUTH2", at: index) || hasWord("GROUP", at: index) { return 2 }
        if hasWord("AUTH", at: index) || hasWord("SETNAME", at: index) { return 1 }
        return 0
    }

    // MARK: Keys

    /// The index of the first key; nil if there is no key.
    @inline(__always)
    func firstKeyIndex(for command: CommandTable.CompactTraits) -> Int? {
        if command.firstKeyIndex > 0 { return Int(command.firstKeyIndex) }
        if command.firstKeyIndex == 0 { return nil }
        return movableKeyIndex(marker: command.firstKeyIndex)
    }

    func keys(for command: CommandTable.CompactTraits) -> RequestKeys {
        guard let first = firstKeyIndex(for: command) else { return RequestKeys() }
        return command.keyLayout.keys(in: allArguments, argumentCount: argumentCount, first: first)
    }

    /// The index of the first key of a command whose `firstKeyIndex` is a negative marker for how to find that key.
    @inline(never)
    private func movableKeyIndex(marker: Int8) -> Int? {
        switch marker {
        case CommandTable.keyAfterCount1:
            return keyIndex(afterCountAt: 1)
        case CommandTable.keyAfterCount2:
            return keyIndex(afterCountAt: 2)
        case CommandTable.importingKey:
            return 1
        case CommandTable.migratingKey:
            // The argument for a single key is empty if several keys follow KEYS.
            if let singleKey = argument(3), !singleKey.isEmpty { return 3 }
            return index(ofOption: "KEYS").map { $0 + 1 }
        default:
            // The remaining marker is `keyAfterStreams`.
            return index(ofOption: "STREAMS").map { $0 + 1 }
        }
    }

    /// The index after an argument that gives the number of keys, as in EVAL; nil if that number is not positive.
    private func keyIndex(afterCountAt index: Int) -> Int? {
        guard let firstDigit = argument(index)?.first else { return nil }
        let hasKeys = (UInt8(ascii: "1")...UInt8(ascii: "9")).contains(firstDigit)
        return hasKeys ? index + 1 : nil
    }

    // MARK: Authentication

    /// The user that AUTH or HELLO authenticates as; nil if the name is not captured, or would need quotes in a shell.
    var user: String? {
        let hasOnlyPassword = argumentCount == 2
        if hasOnlyPassword { return "default" }
        let authIndex = hasWord("AUTH", at: 0) ? 0 : index(ofOption: "AUTH")
        guard let authIndex, let name = argument(authIndex + 1) else { return nil }
        return ErrorReason.userName(name)
    }

    /// Whether AUTH or HELLO names a user other than the default user.
    var namesUser: Bool {
        let hasUserArgument = argumentCount > 2
        guard hasUserArgument, user != "default" else { return false }
        // `user` is also nil for an unusual name. That counts, unless the name may have been cut off instead.
        return user != nil || !isIncomplete
    }

    func containsPassword(as command: SpecialCommand) -> Bool {
        switch command {
        case .auth:
            return true
        case .hello, .migrate:
            return hasOption("AUTH") || hasOption("AUTH2")
        case .config where hasWord("SET", at: 1):
            return hasOption("REQUIREPASS") || hasOption("MASTERAUTH") || hasOption("PRIMARYAUTH")
        case .acl where hasWord("SETUSER", at: 1):
            // The rule `>secret` adds a password. The other rules are not secret.
            return (3..<RESPSkim.argumentLimit).contains { argument($0)?.first == UInt8(ascii: ">") }
        default:
            return false
        }
    }
}

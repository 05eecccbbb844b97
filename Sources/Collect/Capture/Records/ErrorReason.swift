/// The part of an error reply that is the server's own text, and so contains no user data.
enum ErrorReason {
    /// The messages that rules match, by error code.
    private static let texts: [String: [String]] = [
        "ERR": [
            "max number of clients reached", "max number of clients + cluster connections reached",
            "unknown command", "unknown subcommand", "wrong number of arguments",
            "AUTH <password> called without any password configured", "invalid password", "syntax error",
            "This instance has cluster support disabled", "Unknown node",
            "Client sent AUTH, but no password is set", "MULTI calls can not be nested", "Can't execute",
            "SELECT is not allowed in cluster mode", "Protocol error: too big inline request",
            "Protocol error: unbalanced quotes in request", "Protocol error: too big mbulk count string",
            "Protocol error: invalid multibulk length", "Protocol error: too big bulk count string",
            "Protocol error: expected '$'", "Protocol error: invalid bulk length",
            "Protocol error: unauthenticated multibulk length", "Protocol error: unauthenticated bulk length",
            "Protocol error", "Error running script", "user_script", "user_function",
        ],
        "CLUSTERDOWN": [
            "Hash slot not served", "The cluster is down and only accepts read commands", "The cluster is down",
        ],
        "EXECABORT": ["Transaction discarded because of previous errors"],
        "NOAUTH": ["HELLO must be called", "Authentication required"],
        "NOPERM": ["this user has no permissions to run", "this user has no permissions to access"],
        "OOM": ["command not allowed when used memory"],
        "MISCONF": ["Errors writing to the AOF file"],
    ]

    /// A shorter part of a truncated message could also belong to a message that is not listed.
    private static let minIdentifyingBytes = 11

    private static let noCode = "(no code)"

    /// These follow the name of the script and a line number.
    private static let lua = [
        "too many results to unpack", "attempt to compare", "attempt to perform arithmetic", "attempt to concatenate",
        "attempt to index", "attempt to call", "nonexistent global variable", "Attempt to modify a readonly table",
        "stack overflow", "bad argument", "Expected value but found", "Cannot serialise",
    ]

    /// The start of the first line of an error reply, and whether the snap length has cut off its end.
    static func line(of reply: UnsafeRawBufferPointer) -> (line: UnsafeRawBufferPointer, isTruncated: Bool) {
        // The text of a RESP3 bulk error follows a line with its length.
        let text = reply.drop { reply[0] == 0x21 && $0 != 0x0A }.dropFirst()
        return (UnsafeRawBufferPointer(rebasing: text.prefix(256).prefix { $0 != 0x0D }), !text.contains(0x0D))
    }

    /// `MOVED 3999 127.0.0.1:6381`; the host may be empty, a name or an IPv6 address without brackets.
    static func redirection(_ line: UnsafeRawBufferPointer) -> (slot: Int, target: String)? {
        let fields = line.split(separator: 0x20, maxSplits: 3)
        guard fields.count >= 3, let slot = Int(String(decoding: fields[1], as: UTF8.self)), (0..<16384).contains(slot),
            fields[2].allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return nil }
        let target = String(decoding: fields[2], as: UTF8.self)
        guard let colon = target.lastIndex(of: ":"), UInt16(target[colon...].dropFirst()) != nil else { return nil }
        return (slot, target)
    }

    /// An error reply for people to read: its code, followed by its message or the target of its redirection.
    static func summary(of reply: UnsafeRawBufferPointer, command: String) -> String {
        let (line, isTruncated) = line(of: reply)
        let code = code(line)
        if code == "MOVED" || code == "ASK", !isTruncated, let (slot, target) = redirection(line) {
            return "\(code) \(slot) \(target)"
        }
        return message(line, after: code, command: command).map { "\(code) \($0)" } ?? code
    }

    /// The first sentence after the code; an ellipsis replaces the rest from the first word that may be user data.
    static func message(_ line: UnsafeRawBufferPointer, after code: String, command: String) -> String? {
        var words = String(decoding: line, as: UTF8.self).split(separator: " ").dropFirst()
        if code == "NOPERM", words.first == "User" { words = ["this", "user"] + words.dropFirst(2) }
        let sentence = words.firstIndex { $0.hasSuffix(".") }.map { words[...$0] } ?? words
        let quotedCommand = "'" + String(command.lowercased().map { $0 == " " ? "|" : $0 }) + "'"
        let safe = sentence.prefix { word in
            isServerWord(word) || word == quotedCommand || [">", "'maxmemory'.", "'no'."].contains(word)
        }
        guard safe.count >= 2, code != noCode else { return known(line, after: code) }
        return safe.joined(separator: " ") + (safe.count < sentence.count ? " ..." : "")
    }

    /// The first word if it is in capitals, as all codes are.
    static func code(_ line: UnsafeRawBufferPointer) -> String {
        var end = 0
        while end < line.count, end < 24, line[end] >= 0x41 && line[end] <= 0x5A || line[end] == 0x5F { end += 1 }
        guard end > 1, end == line.count || line[end] == 0x20 || line[end] == 0x3A else { return noCode }
        return String(decoding: line[..<end], as: UTF8.self)
    }

    /// The known text that the line starts with after its code.
    static func known(_ line: UnsafeRawBufferPointer, after code: String, isTruncated: Bool = false) -> String? {
        guard let candidates = texts[code], line.count > code.utf8.count + 1 else { return nil }
        let rest = line[(code.utf8.count + 1)...]
        if isTruncated, rest.count >= minIdentifyingBytes {
            let matches = candidates.filter { $0.utf8.starts(with: rest) }
            if !matches.isEmpty { return matches.count == 1 ? matches[0] : String(decoding: rest, as: UTF8.self) }
        }
        let start = candidates.first { rest.starts(with: $0.utf8) } ?? (code == "ERR" ? safePrefix(rest) : nil)
        guard start == "user_script" || start == "user_function" || start == "Error running script" else {
            return start
        }
        return lua.first { rest.firstRange(of: $0.utf8) != nil } ?? start
    }

    /// What NOPERM refuses (command, key, channel, or unknown if truncated), and the user, whom 7.2 and later name.
    static func denial(_ line: UnsafeRawBufferPointer) -> (object: String, user: String?) {
        let fields = line.split(separator: 0x20)
        let user = fields.count > 3 && fields[1].elementsEqual("User".utf8) ? userName(fields[2]) : nil
        func has(_ word: String) -> Bool { line.firstRange(of: word.utf8) != nil }
        guard has(" to access ") else { return (has(" to run") ? "command" : "unknown", user) }
        return (has(" channel") ? "channel" : has(" key") ? "key" : "unknown", user)
    }

    /// Nil for a name that would need quotes in a shell: advice prints it as part of a command.
    static func userName(_ word: some Collection<UInt8>) -> String? {
        let name = String(decoding: word.prefix(65), as: UTF8.self)
        let isPlain = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-@:".contains($0)) }
        return isPlain && (1...64).contains(word.count) ? name : nil
    }

    /// The text up to the first word that servers do not use in their errors: a key, a value, or anything in quotes.
    private static func safePrefix(_ text: some Collection<UInt8>) -> String? {
        let words = String(decoding: text, as: UTF8.self).split(separator: " ").prefix(while: isServerWord)
        return words.count < 2 ? nil : words.joined(separator: " ")
    }

    private static func isServerWord(_ word: Substring) -> Bool {
        let parts = word.dropLast(word.hasSuffix(".") || word.hasSuffix(":") ? 1 : 0).lowercased().split {
            ",-".contains($0)
        }
        return !parts.isEmpty && parts.allSatisfy(vocabulary.contains)
    }

    private static let vocabulary = Set(
        """
        a abort about accepts access accessed accumulated acl acls add adjust against all allocating allow allowed
        already an and another any aof append appendonly are args argument arguments as ask async at attempted auth
        authenticate authenticated authentication automatically background bad be because before between big bit
        bitfield bitop blocked blocking both bulk busy but by bybox bylex byradius byscore caching call called calling
        can can't cannot card changed character characters check checksum client cluster code combination command
        commands compatible compiling configuration configured connecting connection connections consumer contain
        context converted copying could count create current currently cursor data database dataset db debug debugging
        decode decrement denied deny destination different disabled disabling disagree discard discarded disk do does
        don't double down due dump during each either element elements empty enable enabled enabling encoding end engine
        enough entries equal error errors eval evalsha exactly exceeds exec execute executed execution exhausted exist
        existing exists expected expire failed failure file first flag float flush following for fork format formed
        found freq frequency from fromlonlat frommember function functions georadius geosearchstore get given good got
        greater group hard has hash hashing height hello help high history holding hscan hyperloglog i i'm id idle
        idletime if in incr increment index indexes infinity inline input inside instance instances instead insufficient
        integer integers interact interval into invalid is isn't it it's item items just key keys keyspace kill killed
        kind know large last latitude lcs least length letters lfu lib library limit link list loading local logs long
        longer longitude lru lua many master match matching max maxage maximum maxlen maxmemory may meaningless member
        memory messages metadata migrate min minid missing mkstream mode module moment monitor more move moved multi
        multibulk multiple must name names nan need needed negative nested new newlines no noack node non normal nosave
        noscores not novalues now number numbers numlocal nx object objects of off offset on one only operation option
        options or other otherwise out outside overflow overlap overlaps owner pair pass password pattern pause payload
        permissions permitted persist ping pipeline policies policy positive possible prefix prefixes previous primary
        produce progress proper protected protocol provided psubscribe quit quotes radius range rank rdb read reading
        readonly reason redirect redis register registered rehashing replace replica replicas replication replied
        request requested required requires reset resp restart restore result resulting return right rules run running
        runtime same save scores script scripts search second select selected sent serve served server set shard shebang
        should shutdown single size slot slots smaller snapshots some sort source spaces special specified specify
        specifying ssubscribe stale start store stored strategy stream streams string strings subcommand subscribe
        subscribed such support supported supports swapdb switch switching sync syntax take target termination than that
        the then this time timeout times to too top tracked tracking transaction transient trimming try trying ttl type
        unable unauthenticated unbalanced unblock undeclared underscores unexpected unit unknown unrecognized
        unsubscribe unsupported use used user username using valid valkey value values version wait waitaof want was
        watch way were when while width will with withcoord withdist withhash without withscores would writable write
        writes writing wrong xadd xclaim xgroup xread xreadgroup xsetid xtrim yes yet you zero zscan zset
        """.split(whereSeparator: \.isWhitespace)
    )
}

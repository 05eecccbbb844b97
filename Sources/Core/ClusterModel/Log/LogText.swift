/// The text of a log line as it may be stored and shown.
///
/// Names of clients and users, what clients typed, and everything that might hold a password are left out.
enum LogText {
    static let limit = 200

    /// Markers that start the omitted text.
    private static let endings = [
        ", with args beginning", " (user request from", " >>> ", " You can try killing", " Query buffer",
        " (qbuf initial bytes",
    ]

    static func sanitized(_ message: String, kind: LogEventKind) -> String {
        guard !kind.hidesDetail else { return "(\(kind.meaning))" }
        var text = message[...]
        // `ERR unknown command 'AUTH', with args beginning with: 'the password'`
        for end in endings {
            // The bytewise search is much faster, and few lines have any marker.
            guard message.containsBytes(of: end), let cut = text.firstRange(of: end) else { continue }
            text = text[..<cut.lowerBound]
        }
        // The failed assertion is server source code, and a refusal has only known words.
        if kind == .assertion && text.hasPrefix("==> ") || kind == .refusedDirective { return clean(String(text)) }
        let plain = unquoted(text.utf8.contains(UInt8(ascii: "=")) ? withoutFields(text)[...] : text)
        return clean([.other, .routine, .fatalError].contains(kind) ? withoutCredentials(plain) : plain)
    }

    private static let secretNames = ["pass", "pwd", "auth", "secret", "token", "credential", "bearer", "apikey"]

    /// Masks anything that could be a password in an unrecognized message, such as one from a module or script.
    ///
    /// That is whatever follows a word such as "password", the user of a URI, an ACL rule, and each word of letters and
    /// digits that is not a path, an address or a node ID.
    private static func withoutCredentials(_ text: String) -> String {
        var shown: [String] = []
        for word in text.prefix(2 * limit).split(separator: " ") {
            let name = word.prefix { !":=".contains($0) }
            let isMixed = word.split { ".:/-_,()[]".contains($0) }.contains { part in
                part.count > 4 && part.contains(where: \.isNumber) && part.contains(where: \.isLetter)
                    && NodeID(part) == nil
            }
            let isPath = word.drop { "'(".contains($0) }.hasPrefix("/")
            if !isPath, secretNames.contains(where: word.lowercased().containsBytes) {
                let isWord = name.allSatisfy { $0.isLetter || "-_.,".contains($0) }
                return (shown + [isWord ? "\(name) …" : "…"]).joined(separator: " ")
            }
            let isLogin = word.count > 1 && (word.contains("@") || word.contains("=") || word.hasPrefix(">"))
            shown.append(isLogin || isMixed && !isPath ? "…" : String(word))
        }
        return shown.joined(separator: " ")
    }

    private static func withoutFields(_ text: Substring) -> String {
        var text = text
        return text.withUTF8 { bytes in
            let words = bytes.split(separator: UInt8(ascii: " "), omittingEmptySubsequences: false)
            return words.filter(isShown).map(\.text).joined(separator: " ")
        }
    }

    private static let shownFields: Set<String> = ["id", "addr", "laddr", "flags", "age", "idle", "omem", "tot-mem"]

    /// False for a `key=value` field, unless the field describes the connection.
    private static func isShown(_ word: RawBytes) -> Bool {
        guard let key = word.cut(atFirst: UInt8(ascii: "="))?.head, !key.isEmpty,
            key.allSatisfy({ $0 == 0x2D || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) })
        else { return true }
        return shownFields.contains(key.text)
    }

    /// Removes quoted text, unless it is a directive, a command, a server error, or the name of a file or a host.
    private static func unquoted(_ text: Substring) -> String {
        guard text.utf8.contains(where: isQuotationMark) else { return String(text) }
        var shown = ""
        var rest = text
        while shown.utf8.count < 4 * limit, let sign = rest.popFirst() {
            // The apostrophe in "can't" does not open a quotation.
            let opens = sign == "\"" || sign == "`" || sign == "'" && shown.last?.isLetter != true
            let isName = opens && ["file ", "hostname ", "chdir to "].contains(where: shown.hasSuffix)
            let isReply = opens && ["error to its master: ", "error to its primary: "].contains(where: shown.hasSuffix)
            shown.append(sign)
            guard opens else {
                // Copy plain text at once, except for its last byte, which a combining mark may follow.
                let plain = rest.utf8.prefix(max(0, 4 * limit - shown.utf8.count))
                    .prefix { isPrintable($0) && !isQuotationMark($0) }.dropLast()
                shown += rest[..<plain.endIndex]
                rest = rest[plain.endIndex...]
                continue
            }
            let inner = rest.prefix { $0 != sign }
            let isError =
                isReply && inner.allSatisfy { $0.isLetter || $0 == " " }
                || inner.hasPrefix("-") && inner.dropFirst().prefix(3).count(where: \.isUppercase) == 3
            if isError || KnownDirectives.contains(String(inner)) || ServerCommand.find([String(inner)]) != nil
                || isName && inner.allSatisfy({ $0.isLetter || $0.isNumber || "/._-".contains($0) })
            {
                shown += rest.prefix(inner.count + 1)
                rest = rest.dropFirst(inner.count + 1)
            } else {
                // Servers do not escape quotes, so only the last quotation mark is certain to end the quoted text.
                shown += "…\(sign)"
                rest = rest.lastIndex(of: sign).map { rest[$0...].dropFirst() } ?? ""
            }
        }
        return shown
    }

    private static func isQuotationMark(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "`")
    }

    private static func isPrintable(_ byte: UInt8) -> Bool { (0x20..<0x7F).contains(byte) }

    private static func clean(_ text: String) -> String {
        let start = text.utf8.prefix(limit + 1)
        if start.allSatisfy(isPrintable) { return start.count <= limit ? text : start.prefix(limit - 1).text + "…" }
        let short = text.count > limit ? text.prefix(limit - 1) + "…" : text[...]
        return String(short.map { $0.unicodeScalars.allSatisfy { $0.value >= 0x20 && $0.value != 0x7F } ? $0 : "." })
    }
}

extension ConfigFile {
    /// The file with one setting changed; every other byte stays as it is.
    ///
    /// The last directive of the setting, under any of its names, gets the new arguments; where there is none, a line is
    /// appended. Several arguments are several words (`save 900 1`), each quoted if it needs to be.
    package func setting(_ name: String, to arguments: [String]) -> ConfigFile {
        setting(name, toBytes: arguments.map { Array($0.utf8) })
    }

    /// The file with one setting changed to the value of a setting in `source`, which need not be UTF-8.
    ///
    /// Nothing changes if `source` lacks that setting.
    package func setting(_ name: String, toValueOf sourceName: String, in source: ConfigFile) -> ConfigFile {
        guard let directive = source.last(sourceName),
            let arguments = ArgumentSplitter.split(source.bytes[directive.argumentRange])
        else { return self }
        let value = arguments.map(\.value).joined(separator: [UInt8(ascii: " ")])
        return setting(name, toBytes: [Array(value)])
    }

    private func setting(_ name: String, toBytes arguments: [[UInt8]]) -> ConfigFile {
        let quoted = arguments.map(ArgumentQuoting.quoted)
        let value = Array(quoted.joined(separator: [UInt8(ascii: " ")]))
        guard let directive = last(name) else { return appending(name, value: value) }
        var edited = bytes
        let isBare = directive.argumentRange.lowerBound == directive.nameRange.upperBound
        edited.replaceSubrange(directive.argumentRange, with: isBare ? [UInt8(ascii: " ")] + value : value)
        return ConfigFile(bytes: edited)
    }

    /// The file with one setting changed to a single argument.
    package func setting(_ name: String, to value: String) -> ConfigFile { setting(name, to: [value]) }

    /// The file without the lines of a setting, under any of its names.
    package func removing(_ name: String) -> ConfigFile {
        let numbers = Set(directives(named: name).map(\.line))
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let kept = lines.enumerated().filter { !numbers.contains($0.offset + 1) }.map(\.element)
        return ConfigFile(bytes: kept.joined(separator: [UInt8(ascii: "\n")]))
    }

    private func appending(_ name: String, value: [UInt8]) -> ConfigFile {
        let lineEnd = usesCarriageReturns ? [UInt8(ascii: "\r"), UInt8(ascii: "\n")] : [UInt8(ascii: "\n")]
        let isOpen = bytes.last.map { $0 != UInt8(ascii: "\n") } ?? false
        let line = Array(name.utf8) + [UInt8(ascii: " ")] + value
        return ConfigFile(bytes: bytes + (isOpen ? lineEnd : []) + line + lineEnd)
    }

    private var usesCarriageReturns: Bool {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")), end > 0 else { return false }
        return bytes[end - 1] == UInt8(ascii: "\r")
    }
}

extension ConfigFile: CustomStringConvertible, CustomDebugStringConvertible, CustomReflectable {
    /// The directives, secrets hidden; comments are left out, as they may contain old passwords.
    package var description: String {
        directives.map { "\($0.name) \($0.value)" }.joined(separator: "\n")
    }

    package var debugDescription: String { description }

    /// Hides the bytes, which hold the secrets, from `dump` and from test failure messages.
    package var customMirror: Mirror { Mirror(self, children: ["directives": directives], displayStyle: .struct) }
}

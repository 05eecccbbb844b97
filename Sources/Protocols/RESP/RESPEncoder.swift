/// Writes commands the way every server version reads them: arrays of bulk strings.
package enum RESPEncoder {
    /// Encodes the commands as one pipeline.
    package static func encode(_ commands: some Collection<RESPCommand>) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(commands.count * 32)
        for command in commands { append(command, to: &bytes) }
        return bytes
    }

    package static func append(_ command: RESPCommand, to bytes: inout [UInt8]) {
        appendHeader(0x2A, number: command.argv.count, to: &bytes)
        for word in command.argv {
            appendHeader(0x24, number: word.bytes.count, to: &bytes)
            // The two bytes after a large value must not double the array.
            if word.bytes.count > bytes.capacity { bytes.reserveCapacity(bytes.count + word.bytes.count + 4096) }
            bytes += word.bytes
            bytes.append(0x0D)
            bytes.append(0x0A)
        }
    }

    private static func appendHeader(_ type: UInt8, number: Int, to bytes: inout [UInt8]) {
        bytes.append(type)
        appendDigits(of: number, to: &bytes)
        bytes.append(0x0D)
        bytes.append(0x0A)
    }

    private static func appendDigits(of number: Int, to bytes: inout [UInt8]) {
        if number >= 10 { appendDigits(of: number / 10, to: &bytes) }
        bytes.append(UInt8(ascii: "0") + UInt8(number % 10))
    }
}

/// A few commands, each repeated for many keys, encoded without a ``RESPCommand`` for each key.
package struct RESPKeyBatch: Sendable {
    /// The commands without their keys.
    package private(set) var commands: [RESPCommand] = []
    package private(set) var bytes: [UInt8] = []
    /// The number of replies to expect.
    package private(set) var count = 0

    package init() {}

    /// Adds the command once for each key, which becomes its last argument.
    package mutating func append(_ command: RESPCommand, forEach keys: [[UInt8]]) {
        guard !keys.isEmpty else { return }
        commands.append(command)
        count += keys.count
        let keyless = RESPCommand(command.name, arguments: command.argv.dropFirst() + [""])
        // The encoded command up to the length of the key.
        let head = Array(RESPEncoder.encode([keyless]).dropLast("0\r\n\r\n".utf8.count))
        bytes.reserveCapacity(keys.reduce(bytes.count) { $0 + head.count + $1.count + 8 })
        for key in keys {
            bytes.append(contentsOf: head)
            var unit = 1
            while unit * 10 <= key.count { unit *= 10 }
            while unit > 0 {
                bytes.append(0x30 + UInt8(key.count / unit % 10))
                unit /= 10
            }
            bytes.append(0x0D)
            bytes.append(0x0A)
            bytes.append(contentsOf: key)
            bytes.append(0x0D)
            bytes.append(0x0A)
        }
    }
}

package import RESP

/// A key with its value as a payload for RESTORE.
package struct DumpedKey: Sendable {
    package let database: Int
    package var name: [UInt8]
    /// Unix time in milliseconds; 0 for none.
    package let expiry: Int
    package private(set) var payload: [UInt8]
    package let format: ValueFormat
    /// An estimate of the memory that the key takes once it is restored, which compression may hide.
    package let memory: Int
    /// What an eviction policy knew of the key's use: its LFU counter, or its idle time.
    private let frequency: Int?
    private let idleSeconds: Int?

    init(_ name: [UInt8], record: KeyRecord, idleSeconds: Int?, payload: [UInt8], format: ValueFormat) {
        database = record.database
        self.name = name
        expiry = record.expiry.map { max($0, 1) } ?? 0
        self.payload = payload
        self.format = format
        memory = max(record.bytes, name.count + payload.count)
        frequency = record.frequency
        self.idleSeconds = idleSeconds
    }

    /// - Parameter payload: a reply to DUMP, which may have a format that rcdoctor does not know.
    package init(database: Int, name: [UInt8], expiry: Int, payload: [UInt8]) {
        let header = RDBHeader(version: DumpPayload.version(of: payload))
        var record = KeyRecord(database: database, bytes: 2 * payload.count, expiry: expiry == 0 ? nil : expiry)
        var input = RDBInput(bufferSize: 1024, source: RDBReader.source(payload))
        var values = RDBValueReader(header)
        values.blob.findsBoundaries = true
        var type = (try? input.byte()) ?? .max
        let hasMetadata = type == DumpPayload.metadataOpcode
        if hasMetadata, (try? RDBValueReader.skipKeyMetadata(&input)) != nil { type = (try? input.byte()) ?? .max }
        if values.knows(type) { try? values.read(type, from: &input, nameLength: name.count, into: &record) }
        var format = ValueFormat(type, of: record, version: header.version, boundary: values.blob.boundary)
        format.hasMetadata = hasMetadata
        self.init(name, record: record, idleSeconds: nil, payload: payload, format: format)
    }

    /// Declares another RDB version in the payload; see ``ValueFormat/payloadVersion(for:)``.
    package mutating func declare(version: Int) {
        guard version != format.version else { return }
        payload.removeLast(min(payload.count, DumpPayload.footerLength))
        DumpPayload.addFooter(to: &payload, version: version)
    }

    package func restoreCommand(replacing: Bool = false) -> RESPCommand {
        var argv = [Self.restore, .bytes(name), .number(expiry), .bytes(payload), Self.absoluteTime]
        if replacing { argv.append("REPLACE") }
        if let frequency {
            argv += ["FREQ", .number(frequency)]
        } else if let idleSeconds {
            argv += ["IDLETIME", .number(idleSeconds)]
        }
        return RESPCommand(argv: argv)
    }

    /// What has to follow RESTORE for a key that must not be evicted.
    package var protectionCommand: RESPCommand? {
        format.isProtectedFromEviction ? RESPCommand("BLESS", "SET", .bytes(name), "NO-EVICT") : nil
    }

    /// A RESTORE that checks everything and stores nothing, because its key has expired already.
    package var trialCommand: RESPCommand {
        RESPCommand(argv: [Self.restore, .bytes(name), .number(1), .bytes(payload), Self.absoluteTime])
    }

    private static let restore: RESPCommand.Argument = "RESTORE"
    private static let absoluteTime: RESPCommand.Argument = "ABSTTL"
}

/// The reply to DUMP: a type, a value as in an RDB file, two bytes of RDB version and eight of checksum.
///
/// Source: `createDumpPayload` in `cluster.c`.
package enum DumpPayload {
    static let footerLength = 10
    /// Redis 8.6 and later put the metadata of modules before the type.
    static let metadataOpcode: UInt8 = 243

    static func addFooter(to payload: inout [UInt8], version: Int) {
        withUnsafeBytes(of: UInt16(truncatingIfNeeded: version).littleEndian) { payload.append(contentsOf: $0) }
        let checksum = payload.withUnsafeBytes { CRC64.update(0, with: $0) }
        withUnsafeBytes(of: checksum.littleEndian) { payload.append(contentsOf: $0) }
    }

    /// The RDB version of a payload.
    static func version(of payload: [UInt8]) -> Int {
        payload.suffix(footerLength).prefix(2).reversed().reduce(0) { $0 << 8 | Int($1) }
    }

    /// Whether two payloads hold the same value.
    ///
    /// The order of a set or hash depends on the process and on the history of the key, and so does its encoding.
    /// Each server has its own times for the consumers of a stream.
    /// Other types, such as those of modules, are equal only if their bytes are.
    ///
    /// - Parameter now: Unix time in milliseconds; fields and members that have expired by then don't count.
    package static func areEqual(_ one: [UInt8], _ other: [UInt8], at now: Int = 0) -> Bool {
        if one.dropLast(footerLength) == other.dropLast(footerLength) { return true }
        guard let contents = try? ValueContents(payload: one) else { return false }
        return contents.withoutExpired(at: now) == (try? ValueContents(payload: other))?.withoutExpired(at: now)
    }

    /// False if the elements of a collection can't be decoded.
    package static func isWellFormed(_ payload: [UInt8]) -> Bool {
        let isString = payload.first == 0
        do { if !isString { _ = try ValueContents(payload: payload) } } catch { return false }
        return true
    }

    /// A hash that is the same for equal values; it is valid only within this process.
    package static func hash(of payload: [UInt8]) -> Int {
        var hasher = Hasher()
        switch try? ValueContents(payload: payload) {
        case .string(let bytes): bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        case let contents?: hasher.combine(contents)
        case nil: payload.dropLast(footerLength).withUnsafeBytes { hasher.combine(bytes: $0) }
        }
        return hasher.finalize()
    }

    // MARK: - Hash templates

    /// Whether this is the type of a hash whose field names are elsewhere in its file.
    static func refersToTemplate(_ type: UInt8) -> Bool { type == 30 || type == 32 }

    /// Turns the type and value of such a hash into those that DUMP returns, which have the field names.
    static func addingFields(to value: [UInt8], from templates: [UInt64: [UInt8]]) throws(RDBError) -> [UInt8] {
        var input = RDBInput(bufferSize: 4096, source: RDBReader.source(value))
        let type = try input.byte()
        var rest = value.dropFirst()
        let id: UInt64?
        if type == 30 {
            // The ID is the first entry of the listpack, where the server replaces it.
            let first = Listpack.entries(of: try input.string())?.first
            id = first.flatMap { UInt64(String(decoding: $0, as: UTF8.self)) }
        } else {
            id = try input.number()
            rest = value[input.offset...]
        }
        guard let fields = id.flatMap({ templates[$0] }) else { throw input.error(.malformed) }
        let fieldsAsStrings: UInt8 = 1
        return [type - 1, fieldsAsStrings] + fields + rest
    }
}

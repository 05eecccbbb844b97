import RESP

/// The effect of a request on its key, as tracked by ``KeyLocations``.
enum KeyEffect: UInt8 {
    case none
    /// Returns the whole value, so an empty reply means that the key is missing.
    case read
    /// Replaces the value and its TTL.
    case set
    case expire
    /// May remove any key among its arguments.
    case remove
    /// Any other write; it may remove the key.
    case change

    init(command: String, writes: Bool) {
        self =
            switch command {
            case "GET", "HGETALL": .read
            case "SET", "SETEX", "PSETEX": .set
            case "EXPIRE", "PEXPIRE": .expire
            case "DEL", "UNLINK", "EVAL", "EVALSHA", "FCALL": .remove
            default: writes ? .change : .none
            }
    }

    /// Applies the options of a request; the TTL is in milliseconds, 0 for none.
    func withOptions(
        _ reader: borrowing RESPStream,
        bytes: UnsafeRawPointer,
        size: Int
    ) -> (effect: KeyEffect, lifetime: UInt32) {
        guard self == .set || self == .expire else { return (self, 0) }
        var unit = 0
        var place = 2
        if reader.isArgument(0, bytes: bytes, size: size, wanted: "SET") {
            if reader.skim.count == 3 { return (.set, 0) }
            // Any other option, or one behind a value that was too long to keep, leaves the outcome open.
            let isExpiry =
                reader.isArgument(3, bytes: bytes, size: size, wanted: "EX")
                ? true : reader.isArgument(3, bytes: bytes, size: size, wanted: "PX")
            guard reader.skim.count == 5, isExpiry else { return (.change, 0) }
            unit = 3
            place = 4
        }
        guard let word = reader.argument(place, bytes: bytes, size: size),
            let count = UInt32(String(decoding: word, as: UTF8.self)),
            count > 0
        else { return (.change, 0) }
        let isMilliseconds =
            reader.argument(unit, bytes: bytes, size: size)?.first.map(CommandTable.upper) == UInt8(ascii: "P")
        return (self, isMilliseconds ? count : UInt32(clamping: UInt64(count) * 1000))
    }
}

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
    func withOptions(of request: ClientRequest) -> (effect: KeyEffect, lifetime: UInt32) {
        guard self == .set || self == .expire else { return (self, 0) }
        var unit = 0
        var place = 2
        if request.hasWord("SET", at: 0) {
            if request.argumentCount == 3 { return (.set, 0) }
            // Any other option, or one behind a value that was too long to keep, leaves the outcome open.
            let isExpiry = request.hasWord("EX", at: 3) || request.hasWord("PX", at: 3)
            guard request.argumentCount == 5, isExpiry else { return (.change, 0) }
            unit = 3
            place = 4
        }
        guard let word = request.argument(place),
            let count = UInt32(String(decoding: word, as: UTF8.self)),
            count > 0
        else { return (.change, 0) }
        let isMilliseconds = request.argument(unit)?.first.map(CommandTable.upper) == UInt8(ascii: "P")
        return (self, isMilliseconds ? count : UInt32(clamping: UInt64(count) * 1000))
    }
}

/// The keys of a request; the names are valid as long as the bytes of the request.
struct RequestKeys {
    /// The keys that were captured completely, in their order.
    var names: [UnsafeRawBufferPointer] = []
    /// The number of keys that the request declares.
    var count = 0
}

/// Which arguments after the first key of a command are keys too.
///
/// Source: the key specifications in COMMAND of Redis 8.8. The STORE options of SORT and GEORADIUS are not covered.
enum KeyLayout: UInt8 {
    case single
    /// A source and a destination.
    case two
    case all
    case allButLast
    /// Keys alternate with values.
    case pairs
    /// The argument before the first key is the number of keys.
    case counted
    case countedPairs
    /// A destination, the number of sources, and the sources.
    case destinationAndCounted
    /// All keys, and then one ID for each.
    case streams
    /// One key as the fourth argument, or several after KEYS.
    case migrate

    init(_ command: CommandTraits) {
        self =
            switch command.name {
            case "BLMOVE", "BRPOPLPUSH", "COPY", "GEOSEARCHSTORE", "LCS", "LMOVE", "RENAME", "RENAMENX", "RPOPLPUSH",
                "SMOVE", "ZRANGESTORE":
                .two
            case "BITOP", "DEL", "EXISTS", "MGET", "PFCOUNT", "PFMERGE", "SDIFF", "SDIFFSTORE", "SINTER", "SINTERSTORE",
                "SUNION", "SUNIONSTORE", "TOUCH", "UNLINK", "WATCH":
                .all
            case "BLPOP", "BRPOP", "BZPOPMAX", "BZPOPMIN", "JSON.MGET": .allButLast
            case "MSET", "MSETNX": .pairs
            case "MSETEX": .countedPairs
            case "ZDIFFSTORE", "ZINTERSTORE", "ZUNIONSTORE": .destinationAndCounted
            case "XREAD", "XREADGROUP": .streams
            case "MIGRATE": .migrate
            default:
                [CommandTable.keyAfterCount1, CommandTable.keyAfterCount2].contains(command.firstKeyIndex)
                    ? .counted : .single
            }
    }

    /// - Parameters:
    ///   - arguments: those that were captured completely, beginning with the command name.
    ///   - argumentCount: the number of arguments that the request declares.
    ///   - first: the index of the first key.
    func keys(in arguments: [UnsafeRawBufferPointer], argumentCount: Int, first: Int) -> RequestKeys {
        func number(at index: Int) -> Int {
            guard arguments.indices.contains(index) else { return 0 }
            return UInt16(String(decoding: arguments[index], as: UTF8.self)).map(Int.init) ?? 0
        }
        func keys(from start: Int, to end: Int, step: Int = 1) -> RequestKeys {
            let end = max(start, min(end, argumentCount))
            let names = stride(from: start, to: min(end, arguments.count), by: step).map { arguments[$0] }
            return RequestKeys(names: names, count: (end - start + step - 1) / step)
        }
        switch self {
        case .single: return keys(from: first, to: first + 1)
        case .two: return keys(from: first, to: first + 2)
        case .all: return keys(from: first, to: argumentCount)
        case .allButLast: return keys(from: first, to: argumentCount - 1)
        case .pairs: return keys(from: first, to: argumentCount, step: 2)
        case .counted: return keys(from: first, to: first + number(at: first - 1))
        case .countedPairs: return keys(from: first, to: first + 2 * number(at: first - 1), step: 2)
        case .streams: return keys(from: first, to: first + (argumentCount - first) / 2)
        case .migrate: return keys(from: first, to: first == 3 ? 4 : argumentCount)
        case .destinationAndCounted:
            let destination = keys(from: first, to: first + 1)
            let sources = keys(from: first + 2, to: first + 2 + number(at: first + 1))
            return RequestKeys(names: destination.names + sources.names, count: destination.count + sources.count)
        }
    }
}

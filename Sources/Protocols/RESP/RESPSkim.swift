#if canImport(Glibc)
    import Glibc
#endif

/// An argument's position in bytes, relative to the start of its request.
package struct RESPArgumentRange {
    package var offset: Int
    package var length: Int

    package init(offset: Int, length: Int) {
        self.offset = offset
        self.length = length
    }
}

/// Finds the boundaries of requests and replies in raw memory, without building values.
///
/// Captures hold millions of them, and only name, key, type and length matter. A single counter of outstanding values
/// skips aggregates of any depth, without recursion. It reads only the given bytes, and validates only what it needs to
/// find the end; use ``RESPParser`` to decode values.
package struct RESPSkim {
    /// The maximum number of argument positions recorded per request.
    package static let argumentLimit = 16
    private static let lengthLimit = 1 << 31

    /// The declared number of arguments of a request, or of elements of an aggregate reply; -1 for null.
    package private(set) var count = 0
    /// The number of argument positions recorded.
    package private(set) var recordedArguments = 0
    /// Values not yet begun.
    package private(set) var remaining = 0
    /// The bytes of the current payload, including CR LF, that lie beyond the input.
    package private(set) var bytesToSkip = 0
    /// Where it stopped: the start of a header that is incomplete, or the end.
    package private(set) var position = 0
    /// Errors seen inside an aggregate.
    package private(set) var errors = 0

    package init() {}

    /// Special results of parsing a length header.
    private enum Header {
        static let incomplete = -3
        static let malformed = -2
        static let null = -1
    }

    /// Length of the request (an array of bulk strings) at the start; 0 if it continues beyond `count` bytes, negative
    /// if this is not a value.
    package mutating func request(
        _ bytes: UnsafeRawPointer,
        count: Int,
        arguments: UnsafeMutablePointer<RESPArgumentRange>
    ) -> Int {
        recordedArguments = 0
        bytesToSkip = 0
        position = 0
        remaining = 0
        var index = 1
        let announced = Self.header(bytes, count: count, index: &index)
        if announced < 0 {
            self.count = 0
            if announced == Header.null { return index }
            return announced == Header.incomplete ? 0 : -1
        }
        self.count = announced
        var left = announced
        var noted = 0
        while left > 0 {
            guard index < count else {
                stop(at: index, left: left, noted: noted)
                return 0
            }
            guard bytes.byte(index) == 0x24 else { return -1 }
            let start = index
            index += 1
            let length = Self.header(bytes, count: count, index: &index)
            guard length >= 0 else {
                stop(at: start, left: left, noted: noted)
                return length == Header.incomplete ? 0 : -1
            }
            if noted < Self.argumentLimit {
                arguments[noted] = RESPArgumentRange(offset: index, length: length)
                noted &+= 1
            }
            left &-= 1
            index += length + 2
            if index > count {
                bytesToSkip = index - count
                stop(at: count, left: left, noted: noted)
                return 0
            }
            guard bytes.byte(index - 2) == 0x0D, bytes.byte(index - 1) == 0x0A else { return -1 }
        }
        recordedArguments = noted
        position = index
        return index
    }

    /// Length of the value at the start; 0 if it continues beyond `count` bytes, negative if this is not a value.
    package mutating func reply(_ bytes: UnsafeRawPointer, count: Int) -> Int {
        remaining = 1
        bytesToSkip = 0
        errors = 0
        position = 0
        self.count = 0
        return advance(bytes, count: count, beginsValue: true)
    }

    /// Continues a value of which `remaining` parts are to come, from the start of a part.
    ///
    /// Returns what `reply` returns.
    package mutating func resume(_ bytes: UnsafeRawPointer, count: Int, remaining: Int) -> Int {
        self.remaining = remaining
        bytesToSkip = 0
        errors = 0
        position = 0
        return advance(bytes, count: count, beginsValue: false)
    }

    /// Sets the state after an inline command was split.
    mutating func setLine(argumentCount: Int) {
        count = argumentCount
        recordedArguments = min(argumentCount, Self.argumentLimit)
        remaining = 0
        bytesToSkip = 0
    }

    private mutating func stop(at index: Int, left: Int, noted: Int) {
        position = index
        remaining = left
        recordedArguments = noted
    }

    private mutating func advance(_ bytes: UnsafeRawPointer, count: Int, beginsValue: Bool) -> Int {
        var index = 0
        var left = remaining
        while left > 0 {
            let start = index
            guard index < count else {
                stop(at: start, left: left, noted: 0)
                return 0
            }
            let type = bytes.byte(index)
            index += 1
            switch type {
            case 0x2B, 0x2D, 0x3A, 0x5F, 0x23, 0x2C, 0x28:  // + - : _ # , (
                guard let end = Self.lineEnd(bytes, count: count, from: index) else {
                    stop(at: start, left: left, noted: 0)
                    return 0
                }
                guard end > 0 else { return -1 }
                if type == 0x2D { errors &+= 1 }
                index = end
                left &-= 1
            case 0x24, 0x3D, 0x21:  // $ = !
                let length = Self.header(bytes, count: count, index: &index)
                guard length >= Header.null else {
                    stop(at: start, left: left, noted: 0)
                    return length == Header.incomplete ? 0 : -1
                }
                if type == 0x21 { errors &+= 1 }
                if start == 0 { self.count = length }
                left &-= 1
                guard length >= 0 else { continue }
                index += length + 2
                if index > count {
                    bytesToSkip = index - count
                    stop(at: count, left: left, noted: 0)
                    return 0
                }
                guard bytes.byte(index - 2) == 0x0D, bytes.byte(index - 1) == 0x0A else { return -1 }
            case 0x2A, 0x7E, 0x3E, 0x25, 0x7C:  // * ~ > % |
                let length = Self.header(bytes, count: count, index: &index)
                guard length >= Header.null else {
                    stop(at: start, left: left, noted: 0)
                    return length == Header.incomplete ? 0 : -1
                }
                if start == 0 { self.count = length }
                let values = max(length, 0) << (type == 0x25 || type == 0x7C ? 1 : 0)
                // Redis 6.2.6 puts the two-element push that invalidates a tracked key inside the reply of EXEC, and
                // does not count that push as an element.
                let isNestedInvalidation = type == 0x3E && length == 2 && (start > 0 || !beginsValue)
                left += values - (type == 0x7C || isNestedInvalidation ? 0 : 1)
                guard left < 1 << 40 else { return -1 }
            default:
                return -1
            }
        }
        remaining = 0
        position = index
        return index
    }

    /// Reads digits and CR LF; `index` is after the type byte, then after the end of the line.
    @inline(__always)
    private static func header(_ bytes: UnsafeRawPointer, count: Int, index: inout Int) -> Int {
        guard index < count else { return Header.incomplete }
        var value = Int(bytes.byte(index)) &- 0x30
        if value < 0 || value > 9 { return null(bytes, count: count, index: &index) }
        index &+= 1
        while index < count {
            let digit = Int(bytes.byte(index)) &- 0x30
            if digit < 0 || digit > 9 {
                guard digit == 0x0D - 0x30 else { return Header.malformed }
                guard index &+ 1 < count else { return Header.incomplete }
                guard bytes.byte(index &+ 1) == 0x0A else { return Header.malformed }
                index &+= 2
                return value
            }
            value = value &* 10 &+ digit
            guard value <= lengthLimit else { return Header.malformed }
            index &+= 1
        }
        return Header.incomplete
    }

    /// Parses a header that does not start with a digit: a negative number means null, anything else is malformed.
    @inline(never)
    private static func null(_ bytes: UnsafeRawPointer, count: Int, index: inout Int) -> Int {
        guard bytes.byte(index) == 0x2D else { return Header.malformed }
        var place = index + 1
        while place < count, bytes.byte(place) &- 0x30 < 10, place - index < 12 { place += 1 }
        guard place + 1 < count else { return Header.incomplete }
        guard place > index + 1, bytes.byte(place) == 0x0D, bytes.byte(place + 1) == 0x0A else {
            return Header.malformed
        }
        index = place + 2
        return Header.null
    }

    /// Index after CR LF; 0 if the line is invalid, nil if it does not end here.
    @inline(__always)
    private static func lineEnd(_ bytes: UnsafeRawPointer, count: Int, from: Int) -> Int? {
        // Most lines are short: +OK, :1.
        var index = from
        let near = min(count, from &+ 16)
        while index < near, bytes.byte(index) != 0x0A { index &+= 1 }
        if index == near {
            guard index < count, let found = memchr(bytes + index, 0x0A, count - index) else { return nil }
            index = UnsafeRawPointer(found) - bytes
        }
        guard index > from, bytes.byte(index &- 1) == 0x0D else { return 0 }
        return index &+ 1
    }
}

extension UnsafeRawPointer {
    @inline(__always)
    fileprivate func byte(_ index: Int) -> UInt8 { load(fromByteOffset: index, as: UInt8.self) }
}

// MARK: - Inline commands

extension RESPSkim {
    /// Splits an inline command into unquoted words; false for a non-text byte or an unclosed quote.
    ///
    /// Escapes inside quotes are not decoded: lengths count raw bytes.
    package mutating func split(
        line: UnsafeRawPointer,
        count: Int,
        arguments: UnsafeMutablePointer<RESPArgumentRange>
    ) -> Bool {
        var index = 0
        var number = 0
        while true {
            while index < count, isSpace(line, index: index) { index += 1 }
            guard index < count else { break }
            var start = index
            var quote: UInt8 = 0
            var end = count
            while index < count {
                let byte = line.load(fromByteOffset: index, as: UInt8.self)
                if byte == 0 { return false }
                if quote != 0 {
                    if byte == quote {
                        // A closing quote must end the word.
                        guard index + 1 >= count || isSpace(line, index: index + 1) else { return false }
                        quote = 0
                        end = index
                        index += 1
                        break
                    }
                    if byte == 0x5C { index += 1 }
                } else if byte == 0x22 || byte == 0x27 {
                    quote = byte
                    if index == start { start += 1 }
                } else if isSpace(line, index: index) {
                    end = index
                    break
                }
                index += 1
            }
            guard quote == 0 else { return false }
            if number < Self.argumentLimit {
                arguments[number] = RESPArgumentRange(offset: start, length: max(0, min(end, count) - start))
            }
            number += 1
        }
        setLine(argumentCount: number)
        return true
    }

    private func isSpace(_ line: UnsafeRawPointer, index: Int) -> Bool {
        let byte = line.load(fromByteOffset: index, as: UInt8.self)
        return byte == 0x20 || byte >= 0x09 && byte <= 0x0D
    }
}

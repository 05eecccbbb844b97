/// Invalid RESP, or data over the limits.
///
/// The stream is lost afterwards: there is no way to find the start of the next value.
package struct RESPError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What is wrong, without the bytes themselves: they may hold user data or secrets.
    package enum Reason: Hashable, Sendable {
        case unknownType(UInt8)
        case streamedType(UInt8)
        case invalidLength
        case invalidNumber(RESPKind)
        case invalidBoolean
        case invalidVerbatim
        case nullNotEmpty
        case lineEndMissing
        case strayLineEnd
        case pushInsideValue
        case tooDeep(limit: Int)
        case bulkTooLong(limit: Int)
        case tooManyElements(limit: Int)
        case tooManyBytes(limit: Int)
        case lineTooLong(limit: Int)
    }

    package let reason: Reason
    /// Where, in bytes since the start of the stream.
    package let offset: Int

    package init(_ reason: Reason, at offset: Int) {
        self.reason = reason
        self.offset = offset
    }

    package var description: String { "byte \(offset): \(reason)" }
}

extension RESPError.Reason: CustomStringConvertible {
    package var description: String {
        switch self {
        case .unknownType(let byte): "\(Self.show(byte)) does not start a RESP value"
        case .streamedType(let byte): "unsupported streamed value (\(Self.show(byte)))"
        case .invalidLength: "a length that is not a number"
        case .invalidNumber(let kind): "a \(kind) that is not a number"
        case .invalidBoolean: "a boolean that is neither #t nor #f"
        case .invalidVerbatim: "a verbatim string without a format prefix"
        case .nullNotEmpty: "unexpected data after a null"
        case .lineEndMissing: "missing CRLF after the declared length"
        case .strayLineEnd: "a bare carriage return or line feed"
        case .pushInsideValue: "a push message inside another value"
        case .tooDeep(let limit): "more than \(limit) nested aggregates"
        case .bulkTooLong(let limit): "declared string length exceeds \(limit) bytes"
        case .tooManyElements(let limit): "declared element count exceeds \(limit)"
        case .tooManyBytes(let limit): "one value of more than \(limit) bytes"
        case .lineTooLong(let limit): "a line of more than \(limit) bytes"
        }
    }

    private static func show(_ byte: UInt8) -> String {
        if byte > 0x20, byte < 0x7F { return "'\(Character(UnicodeScalar(byte)))'" }
        let digits = String(byte, radix: 16, uppercase: true)
        return "the byte 0x" + (digits.count < 2 ? "0" : "") + digits
    }
}

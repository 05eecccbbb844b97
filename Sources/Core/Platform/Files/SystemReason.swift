import Foundation
import SystemPackage

/// Runs a file operation of Foundation, and replaces its error with one whose description is the system's reason.
package func withSystemReason<Value>(_ operation: () throws -> Value) throws(FileError) -> Value {
    do {
        return try operation()
    } catch {
        throw FileError(SystemReason.of(error))
    }
}

/// The system's error message for a failed file operation.
package enum SystemReason {
    /// The `strerror` text for the errno behind an error, which is more informative than Foundation's message.
    package static func of(_ error: any Error) -> String {
        guard isFromFoundation(error) else { return describing(error) }
        var cause: any Error = error
        while true {
            let plain = cause as NSError
            if plain.domain == NSPOSIXErrorDomain { return message(for: Int32(plain.code)) }
            guard let next = plain.userInfo[NSUnderlyingErrorKey] as? any Error else { break }
            cause = next
        }
        return (error as? CocoaError).flatMap { numbers[$0.code] }.map(message) ?? error.localizedDescription
    }

    /// The text of any error for a user; never the dump of Foundation, or the name of a Swift type with its fields.
    package static func describing(_ error: any Error) -> String {
        switch error {
        case _ where isFromFoundation(error): of(error)
        case is DecodingError: "the data is damaged, or has an unknown format"
        case is CancellationError: "interrupted"
        case _ where type(of: error) is any CustomStringConvertible.Type: String(describing: error)
        default: "unexpected error: " + words(in: String(describing: error).prefix(while: \.isLetter))
        }
    }

    private static func isFromFoundation(_ error: any Error) -> Bool {
        error is CocoaError || error is POSIXError || type(of: error) is NSError.Type
    }

    /// Turns a name such as `failedToLoadKey` into words.
    private static func words(in name: Substring) -> String {
        name.replacing(/([a-z])([A-Z])/) { "\($0.1) \($0.2)" }.lowercased()
    }

    private static func message(for number: Int32) -> String { Errno(rawValue: number).description }

    private static let numbers: [CocoaError.Code: Int32] = [
        .fileNoSuchFile: ENOENT, .fileReadNoSuchFile: ENOENT, .fileReadNoPermission: EACCES,
        .fileWriteNoPermission: EACCES, .fileWriteFileExists: EEXIST, .fileWriteOutOfSpace: ENOSPC,
        .fileWriteVolumeReadOnly: EROFS,
    ]
}

extension DefaultStringInterpolation {
    /// Makes `"\(error)"` a text for users, whatever was thrown.
    package mutating func appendInterpolation(_ error: any Error) { appendLiteral(SystemReason.describing(error)) }
}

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
        if error is Errno || error is FileError { return "\(error)" }
        var cause: any Error = error
        while true {
            let plain = cause as NSError
            if plain.domain == NSPOSIXErrorDomain { return message(for: Int32(plain.code)) }
            guard let next = plain.userInfo[NSUnderlyingErrorKey] as? any Error else { break }
            cause = next
        }
        return (error as? CocoaError).flatMap { numbers[$0.code] }.map(message) ?? error.localizedDescription
    }

    /// The description of any error, in which one of Foundation becomes a short reason instead of a dump.
    package static func describing(_ error: any Error) -> String {
        switch error {
        case is CocoaError, is POSIXError: of(error)
        case is DecodingError: "the data is damaged, or has an unknown format"
        default: "\(error)"
        }
    }

    private static func message(for number: Int32) -> String { Errno(rawValue: number).description }

    private static let numbers: [CocoaError.Code: Int32] = [
        .fileNoSuchFile: ENOENT, .fileReadNoSuchFile: ENOENT, .fileReadNoPermission: EACCES,
        .fileWriteNoPermission: EACCES, .fileWriteFileExists: EEXIST, .fileWriteOutOfSpace: ENOSPC,
        .fileWriteVolumeReadOnly: EROFS,
    ]
}

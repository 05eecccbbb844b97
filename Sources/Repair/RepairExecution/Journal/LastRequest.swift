import Foundation
import Platform

/// The last request to change something from this host, which is the one that a bare `--undo` refers to.
///
/// The newest journal doesn't show that: a repeated request continues an older journal, and a request that has nothing
/// to do, or is refused, has none.
package struct LastRequest: Codable {
    private static let format = StoredFormat(version: 1)

    /// The path of its journal; nil if the request has changed nothing.
    package let journal: String?
    /// The subcommand and its arguments.
    package let arguments: String?

    private static func path(in state: URL) -> String { state.appending(path: "last-request.json").path }

    /// Whether the record is empty or damaged, so that the request is not known.
    package var isUnknown: Bool { journal == nil && arguments == nil }

    /// Nil if no request is recorded in the state directory.
    static func read(in state: URL) -> LastRequest? {
        let path = path(in: state)
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        do {
            return try format.read(LastRequest.self, from: path)
        } catch {
            if error is NewerFormatError { Warnings.report("\(error)") }
            return LastRequest(journal: nil, arguments: nil)
        }
    }

    func write(in state: URL) {
        let path = Self.path(in: state)
        let isWritten = withWarningOnFailure("a later --undo needs the path of the journal") {
            try StateDirectory.create(state)
            try SafeFile.write(Self.format.encode(self), to: path, mode: 0o600)
            return true
        }
        // The earlier request must not pass for the last one. Emptying the file works even on a full disk.
        if isWritten == nil, let descriptor = try? SafeFile.open(path, flags: O_WRONLY) {
            ftruncate(descriptor, 0)
            close(descriptor)
        }
    }
}

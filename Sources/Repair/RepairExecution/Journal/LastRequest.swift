import Foundation
import Platform

/// The last request to change something from this host, which is the one that a bare `--undo` refers to.
///
/// The newest journal doesn't show that: a repeated request continues an older journal, and a request that has nothing
/// to do, or is refused, has none.
package struct LastRequest: Codable {
    /// The path of its journal; nil if the request has changed nothing.
    package let journal: String?
    /// The subcommand and its arguments.
    package let arguments: String?

    private static func path(in state: URL) -> String { state.appending(path: "last-request.json").path }

    /// Nil if no request is recorded in the state directory.
    static func read(in state: URL) -> LastRequest? {
        guard let data = FileManager.default.contents(atPath: path(in: state)) else { return nil }
        return withWarningOnFailure("\(path(in: state)) is ignored") {
            try JSONDecoder().decode(LastRequest.self, from: data)
        }
    }

    func write(in state: URL) {
        withWarningOnFailure("a later --undo needs the path of the journal") {
            try StateDirectory.create(state)
            try SafeFile.write(JSONEncoder().encode(self), to: Self.path(in: state), mode: 0o600)
        }
    }
}

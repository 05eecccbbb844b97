import ClusterModel
package import Foundation

/// Where rcdoctor keeps its state: `$XDG_STATE_HOME/rcdoctor`, else `~/.local/state/rcdoctor`.
///
/// XDG Base Directory Specification 0.8. Files here are readable by their owner alone.
package enum StateDirectory {
    /// Nil if neither `XDG_STATE_HOME` nor `HOME` is an absolute path.
    package static func url(_ environment: [String: String] = Environment.variables) -> URL? {
        if let state = environment["XDG_STATE_HOME"], state.hasPrefix("/") {
            return URL(fileURLWithPath: state).appending(path: "rcdoctor")
        }
        guard let home = environment["HOME"], home.hasPrefix("/") else { return nil }
        return URL(fileURLWithPath: home).appending(path: ".local/state/rcdoctor")
    }

    /// The names in a directory; none if it does not exist yet, or, with a warning, if it can't be read.
    package static func names(in directory: URL) -> [String] {
        if access(directory.path, F_OK) != 0, errno == ENOENT || errno == ENOTDIR { return [] }
        return withWarningOnFailure("the directory \(directory.path) can't be read") {
            try FileManager.default.contentsOfDirectory(atPath: directory.path)
        } ?? []
    }

    /// The stems of all files of one kind in a directory, the newest last.
    package static func stems(in directory: URL, suffix: String) -> [String] {
        names(in: directory).filter { $0.hasSuffix(suffix) }.map { String($0.dropLast(suffix.count)) }
            .sorted { $0.compare($1, options: .numeric) == .orderedAscending }
    }

    /// A stem for a new file that comes after all others, even when the clock has gone back since they were written.
    ///
    /// - Parameters:
    ///   - stamp: the time, in a sortable format.
    ///   - stems: existing stems, the newest last.
    package static func stem(_ stamp: String, after stems: [String]) -> String {
        guard let last = stems.last, last.compare(stamp, options: .numeric) != .orderedAscending else { return stamp }
        let parts = last.split(separator: "-", maxSplits: 1)
        let count = parts.count > 1 ? Int(parts[1]) ?? 1 : 1
        return "\(parts.first ?? "")-\(count.plus(1))"
    }

    /// Creates a directory with mode 0700, unless it exists.
    ///
    /// - Throws: `FileError` if it can't be created, or if it belongs to another user, who could replace its files.
    package static func create(_ directory: URL) throws {
        let owner: SafeFile.Owner
        do {
            owner = try SafeFile.createDirectory(directory.path, mode: 0o700)
        } catch {
            throw FileError(
                "the directory \(directory.path) can't be created: \(error). Set XDG_STATE_HOME to a writable directory."
            )
        }
        guard owner == .trusted else {
            throw FileError(
                "the directory \(directory.path) belongs to another user. Set XDG_STATE_HOME to one of your own."
            )
        }
    }
}

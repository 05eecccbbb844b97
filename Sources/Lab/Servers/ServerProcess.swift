import Foundation
import Platform

/// A running server of the lab, identified through `/proc` and never by a stored pid alone.
package struct ServerProcess: Sendable, Hashable {
    package let pid: Int32
    package let parent: Int32
    /// Stopped by SIGSTOP.
    package let isFrozen: Bool

    /// Every process that runs this binary from within this directory, forked children last.
    static func find(in directory: String, executable: String) -> [ServerProcess] {
        let entries = FileTree().names(in: "/proc")
        let found = entries.compactMap { Int32($0) }.filter {
            isServer($0, directory: directory, executable: executable)
        }
        .compactMap(read)
        let pids = Set(found.map(\.pid))
        // A server writes an RDB file or rewrites its AOF in a child with the same binary and directory.
        return found.filter { !pids.contains($0.parent) } + found.filter { pids.contains($0.parent) }
    }

    /// Sends a signal, after checking that this is still the server.
    @discardableResult
    func signal(_ number: Int32, directory: String, executable: String) -> Bool {
        guard Self.isServer(pid, directory: directory, executable: executable) else { return false }
        return kill(pid, number) == 0
    }

    private static func isServer(_ pid: Int32, directory: String, executable: String) -> Bool {
        guard link("/proc/\(pid)/cwd") == directory, let exe = link("/proc/\(pid)/exe") else { return false }
        // A rolling upgrade temporarily runs two binaries, so the name is matched too.
        return exe == executable || exe == executable + " (deleted)" || exe.hasSuffix("server")
    }

    private static func read(_ pid: Int32) -> ServerProcess? {
        guard let data = FileManager.default.contents(atPath: "/proc/\(pid)/stat") else { return nil }
        // pid (name) state ppid …; the name may hold blanks and parentheses.
        let text = String(decoding: data, as: UTF8.self)
        guard let end = text.lastIndex(of: ")") else { return nil }
        let fields = text[text.index(after: end)...].split(separator: " ")
        guard fields.count > 1, let parent = Int32(fields[1]), fields[0] != "Z" else { return nil }
        return ServerProcess(pid: pid, parent: parent, isFrozen: fields[0] == "T")
    }

    private static func link(_ path: String) -> String? {
        try? FileManager.default.destinationOfSymbolicLink(atPath: path)
    }
}

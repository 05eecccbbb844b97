import ClusterModel
import Foundation
import Gate
import HostAccess
import RepairPlanning

/// The shell through which a repair changes the local host or the host of a node.
struct RepairShell: Sendable {
    var access = HostAccess.here
    var node = Endpoint(host: "localhost", port: 1)
    var routes = Routes()

    /// Runs calls in order; an exit status other than 0 is not an error.
    func call(_ calls: [any ShellCall], within: Duration = .seconds(120)) async throws(RepairError) -> [ShellReply] {
        do {
            let functions = ShellCommand.functions
            return try await access.call(calls, functions: functions, at: node, routes: routes, within: within)
        } catch {
            throw .host(.shellFailed(host: node.host, error: error))
        }
    }

    /// Runs a command, and returns the last line of its output; if the command fails, that line is the error.
    @discardableResult
    func run(_ command: ShellCommand, within: Duration = .seconds(120)) async throws(RepairError) -> String {
        let answer = try await call([command], within: within)[0]
        guard answer.status == 0 else { throw .host(.commandFailed(output: answer.lastLine)) }
        return answer.lastLine
    }

    /// The contents of a file; nil only if the host reports that there is no such file.
    func contents(ofOptional path: String) async throws(RepairError) -> Data? {
        let answer = try await call([ShellCommand.read(path)])[0]
        if answer.status == ShellCommand.missingFileStatus { return nil }
        guard answer.status == 0 else { throw .host(.unreadableFile(path: path, output: answer.lastLine)) }
        return Data(answer.bytes)
    }

    func contents(of path: String) async throws(RepairError) -> Data {
        guard let data = try await contents(ofOptional: path) else { throw .host(.missingFile(path: path)) }
        return data
    }

    /// Edits a file atomically, and keeps its old contents as `backup` if there was anything to change.
    func edit(_ step: FileStep, backup: String) async throws(RepairError) {
        let old = try await contents(of: step.file)
        let new = try await edited(old, by: step)
        if new != old { try await run(.replace(step.file, from: old, to: new, backup: backup)) }
    }

    /// The contents of a file after the step is applied.
    func edited(_ old: Data, by step: FileStep) async throws(RepairError) -> Data {
        let source = if let path = step.source { try await contents(of: path) } else { Data() }
        do {
            return try FileEditor.edited(old, step: step, source: source)
        } catch {
            throw .host(.editFailed(error))
        }
    }
}

extension ShellReply {
    var lastLine: String {
        text.split(whereSeparator: \.isNewline).last.map(String.init) ?? "the command failed without output"
    }
}

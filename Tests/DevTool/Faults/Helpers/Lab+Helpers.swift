import Foundation
import Lab
import Platform
import TestSupport

extension Lab {
    /// Starts a helper process that carries out a task until `lab heal` or `lab down` kills it.
    func startHelper(_ task: LabTask) async throws {
        try LabFile.makeDirectory(directory.helpers)
        let file = directory.helpers + "/\(UUID().uuidString.prefix(8)).json"
        try LabFile.write(json: task, to: file)
        // The priority of the servers, for the process and for its session.
        let script = """
            cd "$1" && setsid sh -c 'echo "$0" > /proc/self/autogroup; exec nice -n "$0" "$@"' \\
                \(ServerLauncher.niceness) "$2" lab helper "$3" </dev/null >/dev/null 2>&1 &
            """
        let arguments = [directory.helpers, try BuiltBinary.path(of: BuiltBinary.developmentTool), file]
        _ = try await ExternalProgram.shell(script, arguments: arguments, output: .discarded).run()
    }

    /// Kills all helper processes; they have no state to save.
    func killHelpers() async {
        for process in helpers { kill(process, SIGKILL) }
        for _ in 0..<40 where !helpers.isEmpty { try? await Task.sleep(for: .milliseconds(25)) }
        try? LabFile.remove(directory.helpers)
    }

    /// The processes that run `lab helper` in this lab's directory.
    var helpers: [Int32] {
        let entries = FileTree().names(in: "/proc")
        return entries.compactMap { Int32($0) }.filter { pid in
            let directory = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\(pid)/cwd")
            guard directory == self.directory.helpers else { return false }
            let commandLine = FileManager.default.contents(atPath: "/proc/\(pid)/cmdline") ?? Data()
            return String(decoding: commandLine, as: UTF8.self).contains("\0lab\0helper\0")
        }
    }
}

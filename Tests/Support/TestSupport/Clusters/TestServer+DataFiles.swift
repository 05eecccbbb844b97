import Foundation
import RESP

extension TestServer {
    package var isRunning: Bool { (try? ask("PING")) != nil }

    /// The file that the server appends its writes to.
    package func aofPath() throws -> String {
        let parts = (try? FileManager.default.contentsOfDirectory(atPath: directory.file("appendonlydir"))) ?? []
        let last = parts.filter { $0.hasSuffix(".incr.aof") }.max()
        return directory.file(last.map { "appendonlydir/" + $0 } ?? "appendonly.aof")
    }

    package func aofBytes() throws -> Int { try Data(contentsOf: URL(fileURLWithPath: try aofPath())).count }

    /// Drops the end of the AOF, as a power loss does; the file gets a new modification time.
    package func truncateAOF(to bytes: Int) throws {
        guard truncate(try aofPath(), off_t(bytes)) == 0 else {
            throw TestError("the AOF of \(name) was not truncated")
        }
    }

    /// Waits until no rewrite of the AOF is pending, as one is after a full sync.
    package func waitForAOF() async throws {
        try await wait(for: "the AOF of \(name)") {
            try info("aof_rewrite_in_progress") == "0" && info("aof_rewrite_scheduled") == "0"
        }
    }

    /// Runs commands, and waits until this many replicas have them.
    package func write(_ commands: [[String]], replicas: Int = 1) throws {
        let replies = try askAll(commands + [["WAIT", "\(replicas)", "20000"]])
        if let error = replies.compactMap(\.error).first { throw TestError("\(name) answers \(error)") }
        guard replies.last?.integer ?? 0 >= replicas else { throw TestError("a replica of \(name) lacks writes") }
    }
}

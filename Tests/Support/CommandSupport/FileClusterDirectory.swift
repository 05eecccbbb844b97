import Foundation
package import TestSupport

/// The directories of a tutorial, with nothing running in them, and `rcdoctor scan` on them.
package struct FileClusterDirectory {
    package let directory: TemporaryDirectory

    /// Six files as the tutorial has them.
    package init(_ ports: ClosedRange<Int> = 9001...9006) throws {
        directory = try TemporaryDirectory("files")
        for port in ports { try add(port) }
    }

    package static func with<Result>(_ body: (FileClusterDirectory) async throws -> Result) async throws -> Result {
        let cluster = try FileClusterDirectory()
        defer { cluster.directory.remove() }
        return try await body(cluster)
    }

    package var path: String { directory.file("redis-cluster") }

    package func file(_ port: Int, name: String = "redis.conf") -> String { "\(path)/\(port)/\(name)" }

    package func add(_ port: Int) throws {
        try FileManager.default.createDirectory(atPath: "\(path)/\(port)", withIntermediateDirectories: true)
        try write(
            port,
            text: """
                port \(port)
                cluster-enabled yes
                cluster-config-file nodes.conf
                cluster-node-timeout 5000
                appendonly yes

                """
        )
    }

    package func write(_ port: Int, text: String, to name: String = "redis.conf") throws {
        try Data(text.utf8).write(to: URL(fileURLWithPath: file(port, name: name)))
    }

    package func append(_ port: Int, line: String) throws {
        let old = String(decoding: FileManager.default.contents(atPath: file(port)) ?? Data(), as: UTF8.self)
        try write(port, text: old + line + "\n")
    }

    /// The `nodes.conf` of a real server.
    package func remember(_ port: Int, bytes: Int = .max, sample: String = "redis-7.2.6") throws {
        let text = try ProjectDirectory.text("fixtures/samples/\(sample)/nodes.conf")
        try write(port, text: String(decoding: text.utf8.prefix(bytes), as: UTF8.self), to: "nodes.conf")
    }

    /// Writes the `nodes.conf` files of three masters, 9001 to 9003, and their replicas.
    package func form() throws {
        let slots = ["0-5460", "5461-10922", "10923-16383"]
        let ids = (1...6).map { String(repeating: "a\($0)", count: 20) }
        for own in ids.indices {
            let lines = ids.indices.map { index in
                let role = index < 3 ? "master -" : "slave \(ids[index - 3])"
                let state = "0 0 \(index % 3 + 1) connected" + (index < 3 ? " \(slots[index])" : "")
                let flags = (index == own ? "myself," : "") + role
                return "\(ids[index]) 127.0.0.1:\(9001 + index)@\(19001 + index) \(flags) \(state)\n"
            }
            try write(9001 + own, text: lines.joined() + "vars currentEpoch 3 lastVoteEpoch 0\n", to: "nodes.conf")
        }
    }

    package func doctor(_ arguments: String...) async throws -> ProcessRun { try await doctor(arguments) }

    package func doctor(_ arguments: [String]) async throws -> ProcessRun { try await directory.run(arguments) }
}

import ClusterModel
import TestSupport
import Testing

extension RealClusters {
    /// Servers other than Redis and Valkey, with the replies of Kvrocks 2.14.0 and twemproxy 0.5.0.
    @Suite struct UnsupportedServerTests {
        /// Both commands stop and print the reason.
        private func expectRefusal(_ target: String, exit: Int, message expectedText: String) async throws {
            let directory = try TemporaryDirectory("unsupported")
            defer { directory.remove() }
            for command in [["scan", target], ["fix", target, "--apply", "--yes"]] {
                let run = try await directory.doctor(command)
                #expect(run.exit == exit && run.errors.contains(expectedText) && run.output.isEmpty, "\(run.text)")
            }
        }

        @Test("Kvrocks is not taken for Redis 4.0")
        func kvrocks() async throws {
            let info = ServerScript.info("kvrocks_version:2.14.0\r\nkvrocks_mode:cluster\r\n", version: "4.0.0")
            try await ScriptedNode.with(ServerScript(port: 9001, ["INFO": ServerScript.bulk(info)]).behaviour) { node in
                try await expectRefusal("\(node.endpoint)", exit: 69, message: "\(node.endpoint) is a Kvrocks server")
            }
        }

        @Test(
            "nor are its files",
            arguments: [
                ["kvrocks.conf": "port 6666\nworkers 8\n"], ["a.conf": "port 6666\nrocksdb.max_open_files 8096\n"],
                ["a.conf": "port 6666\ncluster-enabled yes\n", "nodes.conf": "version 1\nid aaaa\n"],
            ]
        )
        func kvrocksFiles(files: [String: String]) async throws {
            let directory = try TemporaryDirectory("kvrocks")
            defer { directory.remove() }
            for (name, text) in files { try directory.write(text, to: name) }
            try await expectRefusal(directory.path, exit: 66, message: "belongs to Kvrocks")
        }

        @Test("a proxy is recognized", arguments: ["+PONG\r\n", "-NOAUTH Authentication required\r\n"])
        func proxy(pong: String) async throws {
            try await ScriptedNode.with(.answer { $0 == ["PING"] ? .bytes(pong) : .close }) { node in
                try await expectRefusal("\(node.endpoint)", exit: 69, message: "\(node.endpoint) is a proxy")
            }
        }

        @Test("why names the proxy as the most likely cause of a closed connection")
        func closedByProxy() async throws {
            let directory = try TemporaryDirectory("proxy")
            defer { directory.remove() }
            try await ScriptedNode.with(.answer { $0 == ["PING"] ? .bytes("+PONG\r\n") : .close }) { node in
                let run = try await directory.doctor(["why", "Connection closed by server.", "\(node.endpoint)"])
                #expect(run.output.contains("1. A proxy such as twemproxy"), "\(run.text)")
            }
        }
    }
}

import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// One run of `rcdoctor mcp`, which is given all its requests at once.
private struct MCPSession {
    static let meta = """
        "_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28","io.modelcontextprotocol/clientCapabilities":{}}
        """

    let run: ProcessRun
    private let responses: [JSON]

    init(_ arguments: [String], _ lines: [String], in directory: TemporaryDirectory, password: String? = nil)
        async throws
    {
        let input = directory.file("requests")
        try lines.joined(separator: "\n").write(toFile: input, atomically: true, encoding: .utf8)
        var environment = directory.environment
        environment["REDISCLI_AUTH"] = password
        let argv = ["-c", "exec \"$@\" < \"$0\"", input, try BuiltBinary.path(), "mcp"] + arguments
        run = try await ProcessRun.start("/bin/sh", arguments: argv, environment: environment).end()
        responses = try run.output.split(separator: "\n").map { try JSON(parsing: Data($0.utf8)) }
    }

    static func request(_ id: Int, method: String, parameters: String = meta) -> String {
        #"{"jsonrpc":"2.0","id":\#(id),"method":"\#(method)","params":{\#(parameters)}}"#
    }

    static func call(_ id: Int, tool: String, arguments: [String: String] = [:]) throws -> String {
        let text = String(decoding: try JSONEncoder().encode(arguments), as: UTF8.self)
        return request(id, method: "tools/call", parameters: #""name":"\#(tool)","arguments":\#(text),\#(meta)"#)
    }

    subscript(id: Int?) -> JSON? { responses.first { $0["id"] == id.map { .number(Double($0)) } ?? .null } }

    func text(_ id: Int) -> String { self[id]?["result"]?["content"]?[0]?["text"]?.string ?? "" }
    func isError(_ id: Int) -> Bool { self[id]?["result"]?["isError"] == .bool(true) }
    func code(_ id: Int?) -> Double? { self[id]?["error"]?["code"]?.number }
}

@Suite(.scheduled) struct MCPProtocolTests {
    @Test("only the revision with batches accepts them", arguments: ["2025-03-26", "2025-06-18"])
    func batches(revision: String) async throws {
        let directory = try TemporaryDirectory("mcp")
        defer { directory.remove() }
        let batch = [
            MCPSession.request(2, method: "tools/call", parameters: #""name":"facts""#),
            #"{"jsonrpc":"2.0","method":"notifications/initialized"}"#, MCPSession.request(3, method: "ping"),
        ]
        let start = MCPSession.request(1, method: "initialize", parameters: #""protocolVersion":"\#(revision)""#)
        let session = try await MCPSession(
            ["127.0.0.1:1"],
            [start, "[\(batch.joined(separator: ","))]"],
            in: directory
        )
        let last = try JSON(parsing: Data(try #require(session.run.output.split(separator: "\n").last).utf8))
        if revision == "2025-03-26" {
            #expect(last.array?.compactMap { $0["result"] == nil ? nil : $0["id"]?.number }.sorted() == [2, 3])
        } else {
            #expect(session.code(nil) == -32600)
        }
    }

    @Test("both revisions are served, and a bad request gets its error and ends nothing")
    func revisions() async throws {
        let directory = try TemporaryDirectory("mcp")
        defer { directory.remove() }
        let lines = [
            MCPSession.request(1, method: "server/discover"), MCPSession.request(2, method: "tools/list"), "{not json",
            MCPSession.request(3, method: "tools/list", parameters: ""),
            MCPSession.request(4, method: "tools/list", parameters: MCPSession.meta.replacing("2026", with: "2099")),
            MCPSession.request(5, method: "prompts/list"), try MCPSession.call(6, tool: "fix"),
            MCPSession.request(7, method: "initialize", parameters: #""protocolVersion":"2025-06-18""#),
            #"{"jsonrpc":"2.0","method":"notifications/initialized"}"#,
            MCPSession.request(8, method: "tools/list", parameters: ""),
            try MCPSession.call(9, tool: "facts"), try MCPSession.call(10, tool: "scan"),
            try MCPSession.call(11, tool: "explain", arguments: ["rule": String(repeating: "x", count: 201)]),
        ]
        let session = try await MCPSession(["redis://:hidden@127.0.0.1:1"], lines, in: directory)
        #expect(session.run.exit == 0 && !session.run.text.contains("hidden"), "\(session.run.text)")
        #expect(session[1]?["result"]?["supportedVersions"] == .array([.string("2026-07-28")]))
        let list = try #require(session[2]?["result"])
        #expect(list["resultType"]?.string == "complete" && list["ttlMs"] != nil && list["cacheScope"] != nil)
        #expect(list["tools"]?.array?.allSatisfy { $0["annotations"]?["readOnlyHint"] == .bool(true) } == true)
        #expect([nil, 3, 4, 5, 6].map(session.code) == [-32700, -32602, -32022, -32601, -32602])
        #expect(session[7]?["result"]?["protocolVersion"]?.string == "2025-06-18")
        #expect(session[8]?["result"] == .object(["tools": list["tools"] ?? .null]))
        #expect(session.text(9).contains("replica_link: ") && !session.text(9).contains("[Truncated"))
        #expect(session.isError(11) && session.text(11).contains("at most 200"))
        #expect(session.isError(10) && session.text(10).contains("127.0.0.1:1"))
    }
}

extension RealClusters {
    /// `make clients` does the same with the official clients.
    @Suite struct MCPTests {
        @Test("the tools name the cause, change nothing, and reach nothing but their target")
        func tools() async throws {
            try await TestCluster.with(nodes: 3, password: "s3cr3t-word") { cluster in
                try cluster.members[0].execute("CLUSTER", "DELSLOTS", "7")
                let lines = try [
                    MCPSession.call(1, tool: "scan"), MCPSession.call(2, tool: "repair_plan"),
                    MCPSession.call(3, tool: "why", arguments: ["message": "CLUSTERDOWN The cluster is down"]),
                    MCPSession.call(4, tool: "query", arguments: ["sql": "SELECT * FROM secret"]),
                    MCPSession.call(5, tool: "query", arguments: ["sql": "SELECT name FROM config"]),
                    MCPSession.call(6, tool: "query", arguments: ["sql": "SELECT printf('%.*c', 500, 'x') FROM info"]),
                    MCPSession.call(7, tool: "query", arguments: ["sql": "ATTACH 'requests' AS other"]),
                    MCPSession.call(
                        12,
                        tool: "query",
                        arguments: ["sql": "SELECT group_concat(field || value) FROM info, node"]
                    ),
                    MCPSession.call(8, tool: "scan", arguments: ["target": "127.0.0.1:1"]),
                    MCPSession.call(9, tool: "why", arguments: ["message": cluster.directory.file("error.txt")]),
                    MCPSession.call(10, tool: "repair_plan", arguments: ["apply": "yes"]),
                    MCPSession.call(13, tool: "status"), MCPSession.call(11, tool: "scan"),
                    #"{"jsonrpc":"2.0","method":"notifications/cancelled","params":{"requestId":11}}"#,
                ]
                try "READONLY You can't write against a read only replica."
                    .write(toFile: cluster.directory.file("error.txt"), atomically: true, encoding: .utf8)
                let session = try await MCPSession(
                    [cluster.names[0]],
                    lines,
                    in: cluster.directory,
                    password: "s3cr3t-word"
                )
                #expect(session.run.exit == 0 && !session.run.text.contains("s3cr3t"), "\(session.run.text)")
                #expect(session.text(1).contains("slots/") && session.text(3).contains("slot"), "\(session.run.text)")
                #expect(session.text(2).contains("rcdoctor fix \(cluster.names[0]) --apply\n"), "\(session.text(2))")
                #expect(session.text(4).contains("requirepass") && session.text(5).contains("first 100 rows"))
                #expect(session.text(13).contains("!1 slot unassigned"), "\(session.text(13))")
                #expect(session.text(6).contains("[Truncated: ") && session.text(6).count < 17_000)
                #expect((1...12).filter(session.isError) == [7, 8, 9, 10, 12] && session[11] == nil)
                #expect(try cluster.members[0].ask("CLUSTER", "INFO").string?.contains("assigned:16383") == true)
                #expect(!FileManager.default.fileExists(atPath: cluster.directory.file(".local/state/rcdoctor")))
            }
        }

        @Test("names of keys and clients are served only with --include-user-data")
        func userData() async throws {
            try await TestServer.with { server in
                let directory = try TemporaryDirectory("mcp")
                defer { directory.remove() }
                var client = try NodeClient(port: server.endpoint.port)
                _ = try client.send([["CLIENT", "SETNAME", "customer-17"], ["SET", "customer-17", "x"]])
                let (target, snapshot) = ("127.0.0.1:\(server.endpoint.port)", directory.file("names.rcd"))
                _ = try await directory.doctor(["scan", target, "--no-host", "--include-user-data", "--save", snapshot])
                let lines =
                    try [target, snapshot].enumerated().map { id, name in
                        try MCPSession.call(
                            id,
                            tool: "query",
                            arguments: ["sql": "SELECT name FROM client", "target": name]
                        )
                    } + [MCPSession.call(2, tool: "keys", arguments: ["target": target])]
                let plain = try await MCPSession([target, snapshot], lines, in: directory)
                #expect(!plain.run.text.contains("customer-17") && !plain.isError(0) && plain.isError(1))
                let full = try await MCPSession([target, snapshot, "--include-user-data"], lines, in: directory)
                #expect(plain.text(2).contains("string"), "\(plain.text(2))")
                #expect((0...2).allSatisfy { full.text($0).contains("customer-17") }, "\(full.run.text)")
                _ = try client.send([["PING"]])
            }
        }
    }
}

import Facts
import Foundation
import TestSupport
import Testing

@testable import ConfigFiles

/// A selection from `scripts/compare-server-starts`, which asks a real server.
@Suite struct StartObstaclesTests {
    private static let tls = "tls-port 7001\ntls-cert-file pem\ntls-key-file pem\n"

    private func problems(_ lines: String) throws -> [String] {
        let directory = try TemporaryDirectory("start")
        defer { directory.remove() }
        try directory.write("port 7000\ncluster-enabled yes\n\(lines)\n", to: "redis.conf")
        try directory.write("", to: "pem")
        try FileManager.default.createDirectory(
            atPath: directory.file("mounted/nodes.conf"),
            withIntermediateDirectories: true
        )
        return ConfigSample(directory.file("redis.conf")).problemFacts.map(\.text)
    }

    @Test(
        arguments: [
            ("port 0", "can't listen"), ("bind 0.0.0.0 127.0.0.1", "overlapping addresses"),
            ("tls-cluster yes", "requires tls-cert-file"), (tls, "tls-ca-cert-file is not set"),
            (tls + "tls-protocols TLSv1.2,TLSv1.3", "tls-protocols takes"), ("dir pem", "is a file, not a directory"),
            ("dir mounted", "nodes.conf is a directory"), ("cluster-config-file redis.conf", "are the same file"),
            ("rename-command KEYS \"\"\nrename-command keys \"\"", "already renamed"),
            ("rename-command KEYS hidden\nrename-command DEBUG hidden", "already in use"),
            ("rename-command \"CONFIG SET\" \"\"", "can't rename a subcommand"),
            ("user a on\nuser a off", "already defined"),
            ("user a on hidden", "needs > before it"), ("user a allkeys ~a:*", "resetkeys"),
            ("user a -flushal", "did you mean flushall?"), ("user a (~a:* +get", "not closed"),
        ]
    )
    func refused(lines: String, reason: String) throws {
        let found = try problems(lines)
        #expect(found.contains { $0.contains(reason) } && !found.joined().contains("hidden"), "\(found)")
    }

    @Test(
        arguments: [
            "replicaof no one", "bind * -::*", "tls-cert-file gone.crt", "port 0\nunixsocket s",
            "bind 0.0.0.0 -10.9.9.9", "user a on \">two words\"", "rename-command KEYS \"two words\"",
            "rename-command KEYS \"\"\nrename-command DEBUG \"\"",
            "user a ~* resetkeys ~a:* (~* +get) +select|0 +json.get +@json",
        ]
    )
    func accepted(lines: String) throws { #expect(try problems(lines) == []) }
}

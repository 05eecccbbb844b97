import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// Repairs of a cluster whose nodes run on separate hosts.
    @Suite struct FixHostsTests {
        @Test(
            "no machine gets the 127.0.0.1 of another one, and a cluster that comes back on new addresses is joined again",
            .tags(.long),
            .requires(.root, .ip)
        )
        func addresses() async throws {
            let doctor = try BuiltBinary.path()
            try await TestHosts.with(count: 6) { hosts in
                func nodes(_ host: String) async throws -> [Substring] {
                    let run = try await hosts.run(["redis-cli", "-h", host, "-p", "7000", "CLUSTER", "NODES"])
                    return run.output.split(separator: "\n")
                }
                for host in 1...6 { try await hosts.restart(host, bind: "10.78.0.\(host) 127.0.0.1") }
                let names = (1...6).map { "10.78.0.\($0):7000" }
                let formed = try await hosts.run([doctor, "fix"] + names + ["--apply", "--yes"])
                #expect(formed.output.contains("All slots are served"), "\(formed.text)")
                let key = try await hosts.run([
                    "redis-cli", "-c", "-h", "10.78.0.1", "-p", "7000", "SET", "key", "value",
                ])
                #expect(key.output.contains("OK"), "\(key.text)")

                // A replica that listens on loopback alone, repaired from its own host.
                let line = try #require(try await nodes("10.78.0.1").first { $0.contains("slave") })
                let number = try #require(line.firstMatch(of: /10\.78\.0\.(\d)/).flatMap { Int($0.1) })
                try await hosts.restart(number, bind: "127.0.0.1")
                for host in 1...6 where host != number {
                    try await wait(for: "host \(host) to miss the replica") {
                        try await nodes("10.78.0.\(host)").contains {
                            $0.contains("10.78.0.\(number):") && $0.contains("disconnected")
                        }
                    }
                }
                let argv = [doctor, "fix", "127.0.0.1:7000", "--apply", "--yes", "--timeout", "5"]
                let fix = try await hosts.run(argv, on: number)
                #expect(fix.text.contains("bind"), "\(fix.text)")
                for host in 1...6 where host != number {
                    #expect(try await nodes("10.78.0.\(host)").allSatisfy { !$0.contains("127.0.0.1") })
                }

                for host in 1...6 {
                    try await hosts.move(host, to: "10.78.0.1\(host)")
                    try await hosts.restart(host, bind: "10.78.0.1\(host) 127.0.0.1")
                }
                for host in 1...6 {
                    try await wait(for: "host \(host) to find or miss each other node") {
                        try await nodes("10.78.0.1\(host)").count { $0.contains(/myself|fail|10\.78\.0\.1\d:/) } == 6
                    }
                }
                let moved = (1...6).map { "10.78.0.1\($0):7000" }
                let again = try await hosts.run([doctor, "fix"] + moved + ["--apply", "--yes", "--timeout", "5"])
                let views = try await nodes("10.78.0.11")
                #expect(views.count == 6, "\(again.text)\n\(views)")
                #expect(!views.contains { $0.contains("fail") }, "\(again.text)\n\(views)")
                let value = try await hosts.run(["redis-cli", "-c", "-h", "10.78.0.11", "-p", "7000", "GET", "key"])
                #expect(value.output.contains("value"), "\(value.text)")
            }
        }
    }
}

import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct GetTests {
        @Test("settings are grouped by value, passwords are hidden, and a node that can't be read is named")
        func groups() async throws {
            try await TestCluster.with(nodes: 6) { cluster in
                try cluster[1].execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
                for (index, password) in [(0, "first-word"), (1, "first-word"), (2, "second-word")] {
                    try cluster[index].execute("CONFIG", "SET", "masterauth", password)
                }
                let run = try await cluster.doctor("get", cluster.names[0], "maxmemory-*,masterauth,slave-read-only")
                #expect(run.exit == 0, "\(run.text)")
                let text = run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
                #expect(text.contains("allkeys-lru \(cluster.names[1]) maxmemory-samples 5 all 6 nodes"), "\(text)")
                #expect(text.contains("<secret 2> \(cluster.names[2])"))
                #expect(text.contains("replica-read-only yes all 6 nodes"))
                #expect(!run.text.contains("-word"))

                let misspelt = try await cluster.doctor("get", cluster.names[0], "maxmemroy")
                #expect(misspelt.exit == 64)
                #expect(misspelt.errors.contains("Did you mean 'maxmemory'?"))

                try cluster[5].execute("ACL", "SETUSER", "default", "-config")
                let partial = try await cluster.doctor("get", cluster.names[0], "masterauth", "--json")
                #expect(partial.exit == 2, "\(partial.text)")
                #expect(!partial.text.contains("-word"))
                let json = try JSON(parsing: Data(partial.output.utf8))
                let values = try #require(json["settings"]?.array?.first?["values"]?.array)
                #expect(values.map { $0["nodes"]?.array?.count } == [2, 2, 1])
                let unread = try #require(json["unread"]?.array?.first)
                #expect(unread["node"]?.string == cluster.names[5])
                #expect(unread["reason"]?.string?.contains("NOPERM") == true)
            }
        }
    }
}

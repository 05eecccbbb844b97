import CommandSupport
import Foundation
import TestSupport
import Testing

@Suite struct WhyEvidenceTests {
    @Test(
        "a message is evidence for a cause, but does not confirm the cause",
        arguments: Sweep.of([
            ("Waiting for the cluster to join.......", "bus-broken"),
            ("[ERR] Nodes don't agree about configuration!", "views-disagree"),
            ("[ERR] Node 10.0.0.11:7000 is not empty. Either the node already knows other nodes", "node-not-empty"),
            ("+sdown master main 10.0.0.11 6379", "master-down"),
            ("1:M 04 Mar 2025 08:10:02.114 # Background saving error", "save-fails"),
            ("NOAUTH Authentication required.", "no-password"),
        ])
    )
    func messageAlone(text: String, cause: String) async throws {
        let directory = try TemporaryDirectory("why")
        defer { directory.remove() }
        let run = try await directory.run(["why", text, "--format", "json"])
        let first = try #require(JSON(parsing: Data(run.output.utf8))["candidates"]?.array?.first)
        #expect(run.exit == 2)
        #expect(first["cause"]?.string == cause)
        #expect(first["status"]?.string == "open")
        #expect(first["evidence"]?.array?.isEmpty == false)
    }

    @Test("an address in place of the message is answered with the correct command")
    func onlyAddress() async throws {
        let directory = try TemporaryDirectory("why")
        defer { directory.remove() }
        let run = try await directory.run(["why", "10.0.0.11:7000"])
        #expect(run.exit == 2)
        #expect(run.errors.contains("too: rcdoctor why \"MESSAGE\" 10.0.0.11:7000"), "\(run.text)")
    }

    @Test("an unknown text gets guesses that are marked as such, and no symptom")
    func guesses() async throws {
        let directory = try TemporaryDirectory("why")
        defer { directory.remove() }
        let text = "the host has plenty of memory, but since last night some of our keys are suddenly missing"
        let run = try await directory.run(["why", text])
        #expect(run.exit == 2 && run.output.contains(/Guesses[\s\S]*rcdoctor why data-lost HOST:PORT/), "\(run.text)")
        let json = try JSON(parsing: Data(try await directory.run(["why", text, "--json"]).output.utf8))
        #expect(json["symptom"]?["name"] == nil && json["guesses"]?.array?.first?["name"]?.string == "data-lost")
    }

    @Test("a cause that the message names is shown with its fix")
    func impliedCause() async throws {
        let directory = try TemporaryDirectory("why")
        defer { directory.remove() }
        let run = try await directory.run(["why", "CROSSSLOT Keys in request don't hash to the same slot"])
        #expect(run.output.contains("Give related keys the same hash tag"), "\(run.text)")
    }
}

import ClusterModel
import Diagnosis
import Localization
import RuleFormat
import RuleLoading
import Rules
import TestSupport
import Testing

/// What texts are understood to mean.
@Suite struct ComplaintTests {
    private static let stock = Result {
        var book = SymptomBook()
        for (path, text) in StockSymptoms.files { try book.add(text, file: path) }
        return book
    }

    /// The candidate for each true cause in exceptions.tsv, by the start of its name.
    private static let causes = [
        "wrong password": "wrong-password", "no password": "no-password", "password sent": "password-not-set",
        "ACL": "permission-missing", "TLS client": "tls-to-plain", "plain client": "plain-to-tls",
        "no client certificate": "client-certificate", "certificate lacks": "certificate-name",
        "seed port": "seed-down", "server not in": "not-a-cluster", "maxclients": "max-clients",
        "uncovered": "slots-uncovered", "announced host": "announced-name", "endpoint type": "no-address",
        "announced port": "announced-address", "announced address": "announced-address", "dead master": "master-down",
        "HAProxy": "proxy-protocol", "cluster of one": "no-address", "no cluster support": "redirect-not-followed",
        "nodes have IPv6": "ipv6-address",
    ]

    private func complaint(_ text: String) throws -> Complaint {
        try #require(Complaint(text, book: try Self.stock.get()), "\(text)")
    }

    @Test("the title of each symptom is recognized as that symptom, in both languages and without capitals")
    func titles() throws {
        let book = try Self.stock.get()
        for symptom in Sweep.of(book.symptoms.values.sorted { $0.name < $1.name }) {
            for text in [symptom.title, symptom.title.lowercased() + ".", book.title(of: symptom, in: "zh")] {
                #expect(try complaint(text).symptom.name == symptom.name, "\(text)")
            }
        }
    }

    @Test("the true cause of each recorded message is a candidate, with and without its chained exceptions")
    func recorded() throws {
        let lines = try ProjectDirectory.text("fixtures/messages/exceptions.tsv").split(separator: "\n").dropFirst()
        #expect(!lines.isEmpty)
        for line in Sweep.of(Array(lines)) {
            let cells = line.split(separator: "\t", omittingEmptySubsequences: false)
            let cause = try #require(Self.causes.first { cells[2].hasPrefix($0.key) }?.value)
            for text in [String(cells[5]), cells[4...].joined(separator: ": ")] {
                let symptom = try complaint(text.replacing("HOST:PORT", with: "10.0.0.1:7000")).symptom
                #expect(symptom.candidates.contains(cause), "\(symptom.name) lacks \(cause): \(text)")
            }
        }
    }

    @Test("the true cause of each message of a job queue, a cache library or a proxy is a candidate")
    func applications() throws {
        let lines = try ProjectDirectory.text("fixtures/messages/applications.tsv").split(separator: "\n").dropFirst()
        #expect(lines.count > 10)
        for cells in lines.map({ $0.split(separator: "\t").map(String.init) }) {
            #expect(try complaint(cells[1]).symptom.candidates.contains(cells[2]), "\(cells)")
        }
    }

    @Test("a wrapped stack trace gives the error inside, its library and its slot, and no masked address")
    func wrapped() throws {
        let found = try complaint(ProjectDirectory.text("fixtures/messages/exception-wrapped.txt"))
        #expect(found.symptom.name == "moved" && found.library?.name == "lettuce")
        #expect(found.slot == 4021 && found.address == nil)
    }

    @Test(
        "the error of the server or system is found in any wrapping",
        arguments: [
            (#"{"msg":"shop.Oops: no luck\nCaused by: \"OOM command not\n allowed when\""}"#, "out-of-memory"),
            ("\u{1B}[31mfrob failed:\u{1B}[0m Connection\r\n   \u{1B}[1mrefused\u{1B}[0m", "refused"),
            ("Could not get a resource from the pool\nCaused by: SocketTimeoutException: Read timed out", "timeout"),
            ("READONLY You can’t write against a read only replica.", "read-only"), ("主从延迟很大", "replica-behind"),
        ]
    )
    func inside(text: String, symptom: String) throws {
        #expect(try complaint(text).symptom.name == symptom)
    }

    @Test("details are read")
    func details() throws {
        let denied = try complaint("NOPERM User shop has no permissions to run the 'cluster|slots' command")
        #expect(denied.user == "shop" && denied.command == "cluster|slots")
        #expect(try complaint("Command timed out after 2 second(s)").timeoutMilliseconds == 2000)
        #expect(try complaint("Redis server response timeout (3000 ms) occured").timeoutMilliseconds == 3000)
        #expect(try complaint("Connection refused: db/10.0.0.7:7001").address == Endpoint("10.0.0.7:7001"))
        #expect(try complaint("MOVED 1 fd00::7:7001").address == Endpoint("[fd00::7]:7001"))
    }

    @Test("what may be a password is not kept")
    func secrets() throws {
        #expect(try complaint("ERR unknown command 'hunter2', with args").command == nil)
        let uri = try complaint("Unable to connect to redis://shop:123,4@5@10.0.0.7:7001: Connection refused")
        #expect(uri.address == Endpoint("10.0.0.7:7001"))
    }

    @Test(
        "credentials that a library took for the host are not details",
        arguments: [
            "java.net.UnknownHostException: hunter.two@cache.internal: Name or service not known",
            "getaddrinfo ENOTFOUND app:hunter2@cache.internal", "getaddrinfo ENOTFOUND hunter two@cache.internal",
            "dial tcp: lookup hunter2: no such host", "Error -2 connecting to hunter2:6379. Name or service not known.",
            "Could not connect to Redis at app:123/x@cache.internal:6379",
            "Could not connect to Redis at app:hunter2:6379",
            "Unable to connect to Redis server: redis://app:12 34@cache.internal:6379",
            "redis://Hunter.two/x@cache.internal: getaddrinfo ENOTFOUND hunter.two",
            "NOPERM User app:hunter2@cache.internal has no permissions to run the 'get' command",
        ]
    )
    func misreadCredentials(text: String) throws {
        let found = try complaint(text)
        #expect(found.host == nil && found.address == nil && found.user == nil)
    }

    @Test("a host is kept beside an @ that has nothing to do with it")
    func hostBesideAt() throws {
        let line = #"{"@timestamp":1,"error":"getaddrinfo ENOTFOUND redis-0.redis","by":"ann@shop.example"}"#
        #expect(try complaint(line).host == "redis-0.redis")
    }

    @Test("a word means nothing inside another word, in another case, or in a long log")
    func unknown() throws {
        let log = String(repeating: "order 17 was shipped\n", count: 100) + "the courier is slow"
        for text in ["", "REMOVED 12 items", "err=nil", log] {
            #expect(Complaint(text, book: try Self.stock.get()) == nil, "\(text.prefix(30))")
        }
    }

    @Test(
        "a common word in prose decides nothing, and the guesses follow the other words",
        arguments: [
            ("我们的内存还很充足，但是昨天写入的一些键今天早上都找不到，好像丢失了", "data-lost"),
            ("the host has plenty of memory, but since last night some of our keys are suddenly missing", "data-lost"),
            (
                "our replica is always several minutes out of date and lags more and more during the day",
                "replica-behind"
            ),
        ]
    )
    func guesses(text: String, symptom: String) throws {
        #expect(Complaint(text, book: try Self.stock.get()) == nil)
        #expect(try guesses(for: text).contains(symptom))
    }

    @Test(
        "an unrelated text has no guesses",
        arguments: ["", "hunter2 has left", "the server", "\" OR * NEAR(", "今天天气很好"]
    )
    func noGuesses(text: String) throws {
        #expect(try guesses(for: text) == [])
    }

    private func guesses(for text: String) throws -> [String] {
        let (book, texts) = (try Self.stock.get(), StockTexts.all(in: .chinese))
        return try Guess.all(for: text, book: book, rules: StockRules.all, translations: texts, language: .english)
            .map(\.name)
    }

    @Test("the built-in files are consistent and translated, and select only values that their rules know")
    func stockFiles() throws {
        let book = try Self.stock.get()
        #expect(book.problems(rules: StockRules.all, dependencies: StockRules.dependencies).map(\.description) == [])
        for selector in book.candidates.values.flatMap({ $0.confirmedBy + $0.suggestedBy })
        where selector.column == "case" {
            let cases = StockRules.all.first { $0.id == selector.rule }?.cases.map(\.name) ?? []
            #expect(selector.values.allSatisfy(cases.contains), "\(selector)")
        }
    }

    @Test("a query in a candidate is refused with the place where it belongs")
    func query() throws {
        var book = SymptomBook()
        let candidate = "one: { title: a, check: b, confirmed_by: [{ sql: SELECT 1 }] }"
        let error = #expect(throws: InvalidRulesError.self) {
            try book.add(candidate, file: "why/candidates/ours.yaml")
        }
        #expect(error?.problems.first?.message.contains("a query belongs in a rule") == true)
    }

    @Test("mistakes in files are reported at their lines")
    func mistakes() throws {
        var book = SymptomBook()
        let symptom = """
            title: Ours
            kind: server
            texts: ["FROB {key}"]
            candidates: [frobbed, frobed]
            examples: [something else]
            """
        let candidates = """
            frobbed:
              title: Frobbed
              check: Look at {nothing.
              confirmed_by: [no/rule]
              suggested_by: [persistence/data-lost frob=1]
            """
        try book.add(symptom, file: "why/symptoms/ours.yaml")
        try book.add(candidates, file: "why/candidates/ours.yaml")
        let problems = book.problems(rules: StockRules.all, dependencies: StockRules.dependencies)
        #expect(problems.map(\.line).suffix(5) == [4, 5, 3, 4, 5] && problems.count == 6, "\(problems)")
    }
}

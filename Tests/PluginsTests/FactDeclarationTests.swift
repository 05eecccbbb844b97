import Testing

@testable import FactGenerator

/// What is read from the declaration of a fact.
@Suite struct FactDeclarationTests {
    private static let source = """
        import ClusterModel

        /// Who follows whom.
        ///
        /// One row each, "quoted".
        package struct ReplicaLinkFact: Fact {
            static let filledBy: [CollectorName] = [.info]
            static let columnNames: ColumnNames = [\\.lag: "lag_s"]

            /// Its master.
            package var masterID: String?
            /// How far it is behind.
            package var lag: Double
            /// Name that a user gave it.
            package var name: UserText
            /// How often it was cut.
            package var cuts: Int = 0
        }
        """

    @Test("names, types, defaults and words")
    func columns() throws {
        let fact = try #require(try FactDeclaration.read(Self.source).first)
        #expect(fact.table == "replica_link" && fact.meaning == "Who follows whom. One row each, \"quoted\".")
        #expect(fact.columns.map(\.name) == ["master_id", "lag_s", "name", "cuts"])
        #expect(fact.columns.map(\.value) == ["nil", nil, nil, "0"])
        for line in [
            #""Who follows whom. One row each, \"quoted\".""#,
            #"(name: "master_id", type: .text, meaning: "Its master.", canBeUnknown: true)"#,
            #"(name: "lag_s", type: .real, meaning: "How far it is behind.", canBeUnknown: true)"#,
            #"(name: "name", type: .text, meaning: "Name that a user gave it.", sensitivity: .userData)"#,
            #"(name: "cuts", type: .integer, meaning: "How often it was cut.")"#,
            "body(self.masterID.factValue)\n        body(self.lag.factValue)\n        body(self.name.factValue)",
            "masterID: String? = nil,", "cuts: Int = 0,",
        ] {
            #expect(fact.generated.contains(line), "\(line)")
        }
    }

    private func fact(declaring names: String) throws -> FactDeclaration? {
        let columns = "/// A.\npackage var a: Int\n/// B.\npackage var b: Int"
        return try FactDeclaration.read("/// A.\npackage struct AFact: Fact {\n\(names)\n\(columns)\n}").first
    }

    @Test("the table and several columns can be renamed")
    func names() throws {
        #expect(try fact(declaring: #"static let tableName = "other""#)?.table == "other")
        let list = "static let columnNames: ColumnNames = [\n\\.a: \"b\",\n\\.b: \"c\",\n]"
        #expect(try fact(declaring: list)?.columns.map(\.name) == ["b", "c"])
    }

    @Test(
        "a mistake in an SQL name is rejected",
        arguments: [
            #"static let columnNames: ColumnNames = [\.missing: "c"]"#,
            #"static let columnNames: ColumnNames = [\.a: "b"]"#,
            #"static let columnNames: ColumnNames = [\.a: "c", \.a: "d"]"#,
            #"static let columnNames: ColumnNames = [\.a: "two words"]"#,
            #"static let columnName: ColumnNames = [\.a: "c"]"#,
            "static let tableName = other",
            "/// C.\npackage var c: Int  // d",
        ]
    )
    func invalidNames(declaration: String) {
        #expect(throws: FactDeclaration.ParseError.self) { try fact(declaring: declaration) }
    }

    @Test("an invalid declaration is rejected with its line")
    func problems() {
        for (text, line) in [
            ("package struct AFact: Fact {\n}", 1),
            ("/// A.\npackage struct AFact: Fact {\n    package var a: Int\n}", 3),
            ("/// A.\npackage struct AFact: Fact {\n    /// B.\n    var a: Int\n}", 4),
        ] {
            let problem = #expect(throws: FactDeclaration.ParseError.self) { try FactDeclaration.read(text) }
            #expect(problem?.line == line, "\(text)")
        }
    }
}

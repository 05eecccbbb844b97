import ArgumentParser
import Derivations
import Examination
import Facts
import Foundation
import Reports
import RuleFormat
import Rules

struct QueryCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "query",
        abstract: "Query the facts of a scan with SQL.",
        discussion: """
              rcdoctor query "SELECT node, version, role FROM node"
              rcdoctor query incident.rcd "SELECT * FROM replica_link"
              rcdoctor facts            list the tables
              rcdoctor facts node       list the columns of a table

            By default, the query runs on the latest scan that has the required tables.
            """
    )

    @Argument(help: ArgumentHelp("An optional snapshot, followed by the query.", valueName: "[file] sql"))
    var operands: [String]

    func run() throws {
        guard let sql = operands.last, operands.count <= 2 else {
            throw CommandError(
                .usage,
                "specify at most one snapshot and one query: rcdoctor query [FILE.rcd] \"SELECT …\""
            )
        }
        let store = try store(for: sql)
        do {
            let rows = try RuleEngine(store: store).query(sql)
            Output.result(Self.table(rows))
        } catch {
            throw CommandError(.usage, "the query failed: \(Self.describe(error, in: sql))")
        }
    }

    private func store(for sql: String) throws -> FactStore {
        let file =
            try operands.count == 2
            ? NamedCluster.lastScan(of: operands[0])?.file ?? URL(fileURLWithPath: operands[0]) : lastScan(for: sql)
        do {
            let store = try FactStore(snapshot: file)
            try Derivations.run(on: store)
            return store
        } catch let error as SnapshotError {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// The last scan that can answer the query: only captures fill traffic tables, and they fill no others.
    private func lastScan(for sql: String) throws -> URL {
        let identifiers = Self.names(in: sql)
        let asksTraffic = FactCatalogue.tables.contains { $0.isTrafficOnly && identifiers.contains($0.name) }
        guard let scan = try ScanStore.newest(where: asksTraffic ? \.title.hasTraffic : \.hasCluster) else {
            throw CommandError(
                .unreadableInput,
                "there is no previous scan\(asksTraffic ? " with captured traffic" : ""). Scan first, or "
                    + "specify a snapshot: rcdoctor query FILE.rcd \"SELECT …\""
            )
        }
        Output.error("querying the scan of \(scan.summary)")
        return scan.file
    }

    private static func names(in sql: String) -> Set<String> {
        Set(sql.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init))
    }

    /// SQLite's reason, with the name that was probably meant.
    static func describe(_ error: any Error, in sql: String) -> String {
        let reason = "\(error)"
        let known = [
            "no such table: ": FactCatalogue.tables.map(\.name),
            "no such column: ": columns(of: names(in: sql)),
        ]
        for (start, names) in known {
            guard let range = reason.range(of: start) else { continue }
            let wrong = String(reason[range.upperBound...].prefix { $0.isLetter || $0.isNumber || "_.".contains($0) })
            let name = wrong.split(separator: ".").last.map(String.init) ?? wrong
            let hint = didYouMean(name, among: names).map { "Did you mean '\($0)'?" }
            return "\(start)\(wrong). \(hint ?? "rcdoctor facts lists the tables. Add a table name for its columns.")"
        }
        return reason
    }

    private static func columns(of tables: Set<String>) -> [String] {
        FactCatalogue.tables.filter { tables.contains($0.name) }.flatMap { $0.columns.map(\.name) }
    }

    /// Columns of equal width, the header first.
    static func table(_ result: (columns: [String], rows: [ResultRow])) -> String {
        let cells = [result.columns] + result.rows.map { $0.values.map { $0.isNull ? "" : $0.description } }
        return TextTable.lines(cells).map { $0 + "\n" }.joined()
    }
}

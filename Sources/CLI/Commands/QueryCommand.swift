import ArgumentParser
import Derivations
import Examination
import Facts
import Foundation
import Platform
import Reports
import Rules
import UserText

struct QueryCommand: ResultCommand {
    enum Format: String, OutputFormat {
        case terminal, json, csv
    }

    static let configuration = CommandConfiguration(
        commandName: "query",
        abstract: "Query the facts of a scan with SQL.",
        discussion: """
              rcdoctor query "SELECT node, version, role FROM node"
              rcdoctor query incident.rcd "SELECT * FROM replica_link"
              rcdoctor query 10.0.0.11:7000 "SELECT * FROM node" --format csv
              rcdoctor facts            list the tables
              rcdoctor facts node       list the columns of a table

            No node is contacted. The query runs on a snapshot, on the latest scan of a
            cluster, or by default on the latest scan that has the required tables. The
            time of that scan is printed to standard error.
            """
    )

    @OptionGroup var output: OutputFlags<Format>

    @Option(help: ConnectionFlags.clustersHelp, completion: .file(extensions: ["yaml", "yml"]))
    var clusters: String?

    @Argument(
        help: ArgumentHelp(
            "Optionally a snapshot, a node or the name of a cluster, followed by the query.",
            valueName: "[target] sql"
        )
    )
    var operands: [String]

    func run() throws {
        guard let sql = operands.last, operands.count <= 2 else {
            throw CommandError(.usage, "specify at most one target and one query: rcdoctor query [TARGET] \"SELECT …\"")
        }
        let scan = try operands.count == 2 ? SavedScan.find(operands[0], clusters: clusters) : lastScan(for: sql)
        let store = try store(in: scan.file)
        Output.error("querying the scan of \(scan.summary)")
        var writer: QueryWriter =
            switch output.format {
            case .terminal: QueryWriter(.table)
            case .json: QueryWriter(.json(started: scan.title.started, targets: scan.title.targets))
            case .csv: QueryWriter(.csv)
            }
        do {
            try store.query(sql) { rows, columns in
                Output.result(Data(try writer.text(of: rows, columns: columns).utf8))
                return !Output.hasLostResult
            }
        } catch {
            throw CommandError(.usage, "the query failed: \(Self.describe(error, in: sql))")
        }
        Output.result(writer.end)
    }

    private func store(in file: URL) throws -> FactStore {
        do {
            let store = try FactStore(snapshot: file)
            try Derivations.run(on: store)
            return store
        } catch let error as SnapshotError {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// The last scan that can answer the query: only captures fill traffic tables, and they fill no others.
    private func lastScan(for sql: String) throws -> EarlierScan {
        let identifiers = Self.names(in: sql)
        let asksTraffic = FactCatalogue.tables.contains { $0.isTrafficOnly && identifiers.contains($0.name) }
        guard let scan = try ScanStore.newest(where: asksTraffic ? \.title.hasTraffic : \.hasCluster) else {
            throw CommandError(
                .unreadableInput,
                "there is no previous scan\(asksTraffic ? " with captured traffic" : ""). Scan first, or "
                    + "specify a snapshot: rcdoctor query FILE.rcd \"SELECT …\""
            )
        }
        return scan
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
}

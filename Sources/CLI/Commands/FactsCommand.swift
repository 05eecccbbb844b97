import ArgumentParser
import Facts
import Reports
import UserText

struct FactsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "facts",
        abstract: "List the tables that queries and rules can read.",
        discussion: """
              rcdoctor facts                  all tables, one line each
              rcdoctor facts replica_link     the columns of one table
              rcdoctor facts --all            the columns of all tables
            """
    )

    @Flag(help: "Show the columns of all tables.")
    var all = false

    @Argument(help: ArgumentHelp("Show the columns of this table.", valueName: "table"), completion: Completions.tables)
    var table: String?

    func run() throws {
        if let table { return Output.result(try Self.columns(ofTable: table)) }
        if all { return Output.result(FactCatalogue.tables.map(Self.columns).joined(separator: "\n")) }
        let collected = FactCatalogue.collected.filter { !$0.isTrafficOnly }
        Output.result(
            Self.index("Collected from nodes, hosts and files", tables: collected) + "\n"
                + Self.index("Derived from the collected tables", tables: FactCatalogue.derived) + "\n"
                + Self.index("Captured traffic", tables: FactCatalogue.collected.filter(\.isTrafficOnly))
                + "\n  rcdoctor facts TABLE shows its columns; rcdoctor query \"SELECT …\" queries the last scan.\n"
        )
    }

    static func columns(ofTable name: String) throws -> String {
        guard let table = FactCatalogue.table(named: name) else {
            let hint = didYouMean(name, among: FactCatalogue.tables.map(\.name)).map { "Did you mean '\($0)'?" }
            throw CommandError(
                .usage,
                "there is no fact table '\(name)'. \(hint ?? "rcdoctor facts lists all tables.")"
            )
        }
        return columns(table)
    }

    private static func index(_ title: String, tables: [FactTable]) -> String {
        let width = TerminalStyle.detect(1).width
        let column = (FactCatalogue.tables.map(\.name.count).max() ?? 0) + 2
        return "\(title)\n"
            + tables.sorted { $0.name < $1.name }.map { table in
                TerminalText.entry(table.name, text: table.summary, indent: 2, column: column, width: width)
            }.joined()
    }

    private static func columns(_ table: FactTable) -> String {
        let width = table.columns.map(\.name.count).max() ?? 0
        return "\(table.name)\n  \(table.meaning)\n\n"
            + table.columns.map { column in
                let name = column.name + String(repeating: " ", count: width - column.name.count)
                let type = column.type.rawValue.lowercased()
                return "    \(name)  \(type + String(repeating: " ", count: 7 - type.count))  \(column.meaning)\n"
            }.joined()
    }
}

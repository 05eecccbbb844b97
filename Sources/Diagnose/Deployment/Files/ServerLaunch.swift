package import ClusterModel
import Facts
package import GRDB

/// How a running server was started, which decides whether its next start applies the values in its config file.
package struct ServerLaunch: Sendable {
    /// The name under which the table `config` has the file; nil if the file was not read completely.
    package let origin: String?
    /// False if the server runs with only its command line.
    let hasFile: Bool
    let isContainer: Bool
    /// Whether the file is on the host that runs rcdoctor.
    let isLocal: Bool
    /// Whether the file is older than the process, so that the server has loaded its present contents.
    let isFileUnchanged: Bool
    /// The commands that the file renames, unless the server is known to have loaded those lines.
    let newlyRenamedCommands: Set<String>
    let changes: RuntimeChanges
    private let commandLine: CommandLineSize
    /// The settings in the arguments of a container; nil if they are unknown, as with a start script.
    private let containerArguments: [Substring]?

    private static let sql = """
        SELECT r.node, r.file, iif(f.complete, r.origin, NULL) AS origin, f.is_local, f.renamed_commands, n.role,
            f.age_seconds >= n.uptime_seconds AS is_unchanged, p.platform, p.arguments, h.argument_bytes,
            iif(h.node IS NULL, NULL, (SELECT value FROM info WHERE node = r.node AND field = 'executable')) AS binary,
            (SELECT max(value = 'systemd') FROM config WHERE name = 'supervised' AND node = r.node) AS is_supervised
        FROM runs_from AS r JOIN node AS n ON n.node = r.node
        LEFT JOIN config_file AS f ON f.file = r.origin AND f.node = r.node
        LEFT JOIN pod AS p ON p.node = r.node
        LEFT JOIN host_process AS h ON h.node = r.node
        WHERE r.read OR h.node IS NOT NULL
        """

    /// The servers whose process or config file was examined.
    ///
    /// - Throws: a database error if the facts can't be read.
    package static func all(in db: Database) throws -> [NodeName: ServerLaunch] {
        try db.rows(sql).reduce(into: [:]) { $0[$1["node"]] = try ServerLaunch($1, in: db) }
    }

    private init(_ row: Row, in db: Database) throws {
        origin = row["origin"]
        hasFile = row.text("file") != nil
        isContainer = row.text("platform") != nil
        isLocal = row.number("is_local") == 1
        isFileUnchanged = row.number("is_unchanged") == 1
        let renamed = isFileUnchanged ? nil : row.text("renamed_commands")
        newlyRenamedCommands = Set(renamed?.split(separator: " ").map(String.init) ?? [])
        changes = try RuntimeChanges(of: row["node"], in: db)
        containerArguments = row.text("arguments")?.split(separator: " ")
        commandLine = CommandLineSize(
            bytes: row["argument_bytes"],
            binary: row["binary"],
            file: row["file"],
            isSupervised: row.number("is_supervised") == 1,
            isSentinel: row.role == .sentinel
        )
    }

    /// Whether the command line overrides a setting whose running value differs from the file; nil if unknown.
    package func overrides(_ name: String) -> Bool? {
        if isContainer { return containerArguments?.contains(name[...]) }
        // The old name of replicaof is shorter.
        if !commandLine.mayInclude(name == "replicaof" ? "slaveof" : name) { return false }
        let mayHaveChanged = name == "replicaof" ? changes.mayIncludeRole : changes.mayIncludeSettings
        return !mayHaveChanged && isFileUnchanged ? true : nil
    }

    /// Whether the command line has room for even the shortest option.
    var mayHaveOptions: Bool { commandLine.mayInclude("dir") }

    /// Whether a restart may revert a change at run time, even one that was written to the config file.
    var mayRevertChanges: Bool {
        (changes.mayIncludeSettings || changes.mayIncludeRole) && mayHaveOptions
    }
}

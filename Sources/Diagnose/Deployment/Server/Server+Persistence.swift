package import ClusterModel
import Platform
import Samples

/// The files that a server writes, and what its counters show about them.
extension Server {
    package var writesAOF: Bool { self["appendonly"].map { $0 == "yes" } ?? hasCounted("aof_enabled") }

    /// False if the settings are unknown.
    package var hasSavePoints: Bool { self["save"]?.isEmpty == false }

    package var savesWhileRunning: Bool { writesAOF || hasSavePoints }

    /// Whether the server is known to write its RDB file when a service manager stops it.
    package var savesAtShutdown: Bool { hasAllSettings && ShutdownBehavior { self[$0] }.savesRDB }

    /// Whether the server is known to write its RDB file at save points or when a signal stops it.
    package var savesRDB: Bool {
        guard let savePoints = self["save"] else { return false }
        return !savePoints.isEmpty
            || ShutdownBehavior.settingNames.contains { ShutdownBehavior(options: $0, value: { self[$0] }).savesRDB }
    }

    /// Whether a regular stop leaves all keys in the server's files.
    var persistsKeys: Bool { writesAOF || savesAtShutdown }

    /// Whether the server is known to have neither save points nor an AOF.
    package var isVolatile: Bool { self["save"] == "" && !writesAOF }

    package var hasFailedToSave: Bool { info?["rdb_last_bgsave_status"] == "err" }
    package var hasUnsavedWrites: Bool { hasCounted("rdb_changes_since_last_save") }
    package var isRewritingAOF: Bool { info?.isRewritingAOF == true }
    package var aofSize: Int? { figure("aof_current_size") }

    /// The path of its config file; empty if it has none, and nil if that is unknown.
    package var configFile: String? { info?["config_file"] }
    package var hasACLFile: Bool { self["aclfile"]?.isEmpty == false }

    /// The path of its binary, according to INFO.
    package var executable: String? { info?["executable"] }

    /// The absolute path of the file that a setting names; nil if it names none, or if that or `dir` is unknown.
    package func path(in setting: String) -> String? {
        guard let name = self[setting], !name.isEmpty else { return nil }
        return name.hasPrefix("/") ? name : self["dir"].map { FilePath.absolute(name, in: $0) }
    }

    /// What its command counters reveal about changes since its start.
    package var changes: RuntimeChanges { RuntimeChanges(commandStats) }

    /// The counters of removed keys since its start; nil if the commands were not counted.
    package var keyRemovals: KeyRemovalCounters? {
        commandStats.isEmpty ? nil : info.map { KeyRemovalCounters($0, commandStats: commandStats) }
    }

    /// A new reply to INFO includes the counters, whereas a scan reads them in its second batch.
    var commandStats: [InfoText.Entry] {
        let own = info?.entries(in: "commandstats") ?? []
        return own.isEmpty ? details?.commandStats ?? [] : own
    }

    /// The total number of calls of these commands, which are named as in INFO commandstats.
    package func calls(of commands: Set<String>) -> Int { details?.calls(of: commands) ?? 0 }

    /// Whether a mark in the script cache can show that the last change was saved; a reset makes the counters ambiguous.
    package var canProveSave: Bool {
        guard let details else { return false }
        let user = details.users.first { $0.user == details.user }
        return calls(of: ["config|resetstat"]) == 0 && user?.allows("script|load") != false
    }

    package var hasCachedScripts: Bool { hasCounted("number_of_cached_scripts") }

    package var libraryNames: [String] { details?.libraries.map(\.name) ?? [] }

    /// The names of the function libraries whose code contains a match.
    package func libraryNames(matching pattern: some RegexComponent) -> [String] {
        details?.libraryNames(matching: pattern) ?? []
    }

    /// Whether a server that relies on its RDB file has received keys, by MIGRATE or by an atomic migration.
    package var hasImportedIntoRDB: Bool {
        savesRDB && !writesAOF
            && (calls(of: ["restore-asking"]) > 0 || hasCounted("total_net_cluster_slot_import_bytes"))
    }

    /// Whether such a server has imported keys, and has forked to save only for its replicas.
    package var hasNeverSavedItsImports: Bool {
        guard hasImportedIntoRDB, calls(of: ["bgsave"]) == 0 else { return false }
        let saves = figure("rdb_saves") ?? (info?["rdb_last_bgsave_time_sec"] == "-1" ? 0 : .max)
        let diskSyncs = self["repl-diskless-sync"] == "yes" ? 0 : fullSyncCount
        return saves <= diskSyncs && figure("rdb_changes_since_last_save") ?? 0 >= calls(of: ["restore-asking"])
    }

    /// Whether two servers have the same `dir`, and nothing shows that they run on different hosts or in containers.
    func mayShareDirectory(with other: Server) -> Bool {
        guard let directory = self["dir"], directory == other["dir"] else { return false }
        // On one host, two servers have different ports and process IDs, and can't lock the same nodes.conf.
        let hasSameNodesConf = clusterID != nil && self["cluster-config-file"] == other["cluster-config-file"]
        return !hasSameNodesConf && ["tcp_port", "process_id"].allSatisfy { info?[$0] != other.info?[$0] }
    }

    /// What the size of its command line shows about the options in it.
    package func commandLine(bytes: Int?) -> CommandLineSize {
        CommandLineSize(
            bytes: bytes,
            binary: executable,
            file: configFile,
            isSupervised: self["supervised"] == "systemd"
        )
    }
}

extension InfoText {
    /// Whether an AOF rewrite is running, or waits for another child process or for a retry.
    package var isRewritingAOF: Bool { self["aof_rewrite_in_progress"] == "1" || self["aof_rewrite_scheduled"] == "1" }
}

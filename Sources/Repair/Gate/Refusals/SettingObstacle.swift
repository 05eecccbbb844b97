package import ClusterModel
package import Localization
import Rules

/// Why a setting must not get a new value.
///
/// No text repeats a rejected name or value, because either may be a misplaced password.
package enum SettingObstacle: Refusal, Equatable {
    case restricted(String, SettingRestriction)
    case unknownSetting(meant: String?)
    case missingSetting(String, [NodeName])
    case noRoomForBacklog(NodeName, bytes: Int)
    case secretSetting
    case invalidValue(String, expectation: String)
    case unprintableValue
    case noCluster(setting: String)
    case noConfigCommand([NodeName])
    case exceedsRAM(NodeName, setting: String, bytes: Int)
    case memory(MemoryShortage)
    case unfinishedSync(NodeName)
    case unsupportedPolicy(NodeName, policy: String)
    case failedSave(NodeName)
    case unusableDirectory(NodeName, path: String, bytes: Int)
    case sharedDataFile(NodeName, with: NodeName)
    case belowPingPeriod(NodeName, seconds: Int)
    case aboveReplicationTimeout(NodeName, seconds: Int)
    case tooFewReplicas(NodeName, count: Int)
    case shortNodeTimeout(leastMilliseconds: Int)
    case tooManyConnections(NodeName, leastLimit: Int)
    case noLastingFile(NodeName)
    case unfinishedAOF(NodeName)
    case includedFile(NodeName, setting: String, path: String)
    case wouldLoadOldAOF(NodeName)

    private static func size(_ bytes: Int) -> String { Formatter.bytes(Int64(bytes)) }

    package func text(in language: Language) -> String {
        switch self {
        case .restricted(let setting, let restriction):
            restriction.text(about: setting, in: language)
        case .unknownSetting(let meant?):
            language.localized("The servers have no such setting. Did you mean '\(meant)'?")
        case .unknownSetting(nil):
            language.localized("The servers have no such setting. To list theirs, use: rcdoctor get HOST:PORT '*'")
        case .missingSetting(let setting, let nodes):
            language.localized(
                "\(setting) does not exist on \(language.names(nodes)). It may need another server version or a module."
            )
        case .noRoomForBacklog(let node, let bytes):
            language.localized(
                """
                The data of \(node) and a full replication backlog (\(Self.size(bytes))) would not fit below \
                maxmemory. Use a higher maxmemory or a lower repl-backlog-size.
                """
            )
        case .secretSetting:
            language.localized(
                "set does not change passwords. Use: rcdoctor password HOST:PORT --new-password-file FILE"
            )
        case .invalidValue(let setting, let expectation):
            language.localized("The value of \(setting) must be \(expectation).")
        case .unprintableValue:
            language.localized("The value must be one line of text.")
        case .noCluster(let setting):
            language.localized("\(setting) has no effect outside a cluster.")
        case .noConfigCommand(let nodes):
            language.localized(
                """
                rcdoctor can't use CONFIG on \(language.names(nodes)). Connect as a user who may run CONFIG, or \
                change a managed server through its provider.
                """
            )
        case .memory(let shortage):
            shortage.text(in: language)
        case .unfinishedSync(let node):
            ServiceObstacle.notSynced(node).text(in: language)
        case .exceedsRAM(let node, let setting, let bytes):
            language.localized("The host of \(node) has only \(Self.size(bytes)) of memory. Use a lower \(setting).")
        case .unsupportedPolicy(let node, let policy):
            language.localized("\(node) does not support \(policy), which requires Redis 8.6. Use another policy.")
        case .failedSave(let node):
            language.localized(
                """
                \(node) may reject writes once save points are set, because its last RDB save failed. Make BGSAVE \
                succeed first.
                """
            )
        case .unusableDirectory(let node, let path, let bytes):
            language.localized(
                """
                \(node) can't write its dataset (\(Self.size(bytes))) to \(path). Check the permissions and the free \
                space of that directory.
                """
            )
        case .sharedDataFile(let node, let other):
            language.localized(
                """
                \(node) would overwrite the data files of \(other), because both use the same directory and file \
                names. Give each server its own data directory first.
                """
            )
        case .belowPingPeriod(let node, let seconds):
            language.localized(
                """
                Idle replication links would time out, because repl-ping-replica-period on \(node) is \(seconds) s. \
                Use a higher repl-timeout.
                """
            )
        case .aboveReplicationTimeout(let node, let seconds):
            language.localized(
                """
                Idle replication links would time out, because repl-timeout on \(node) is \(seconds) s. Use a lower \
                repl-ping-replica-period.
                """
            )
        case .tooFewReplicas(let node, let count):
            language.localized(
                """
                \(node) would reject writes, because it has \(count, "replica") online. Add replicas, or use a lower \
                min-replicas-to-write.
                """
            )
        case .shortNodeTimeout(let least):
            language.localized(
                """
                With such a short timeout, even a brief stall would cause a failover. Use a cluster-node-timeout of at \
                least \(least) (milliseconds).
                """
            )
        case .tooManyConnections(let node, let least):
            language.localized("\(node) would have no room for new connections. Use a maxclients of at least \(least).")
        case .noLastingFile(let node):
            language.localized("\(node) has no file that its next start would read. Change its start options instead.")
        case .unfinishedAOF(let node):
            language.localized(
                """
                \(node) is writing its first AOF, and could restart empty if its config file were rewritten now. Wait \
                for the AOF rewrite to finish.
                """
            )
        case .includedFile(let node, let setting, let path):
            language.localized(
                """
                \(node) reads \(setting) from \(path), which CONFIG REWRITE does not change. Remove the \
                setting from that file, and run the command again.
                """
            )
        case .wouldLoadOldAOF(let node):
            language.localized(
                """
                rcdoctor can't persist the appendonly setting on \(node), so a restart could load an outdated AOF. \
                Change the server's startup configuration instead.
                """
            )
        }
    }
}

package import ClusterModel
package import Derivations
package import Localization

/// Why an action must not run, even with confirmation.
package enum GateRefusal: Refusal {
    case tunnelAddress(Endpoint, receiver: NodeName)
    case loopbackAddress(Endpoint, receiver: NodeName)
    case lostNodeResponds(NodeName)
    case unloadedFile(NodeName, file: DataCopy.Place)
    case stopsMaster(NodeName)
    case impossibleBackup(DataCopy)
    case startedAsMaster(NodeName)
    case mayMergeClusters(NodeName)
    case incompatibleFormat(writer: NodeName, reader: NodeName, rdbVersion: Int)
    case wrongSavedRole(NodeName, correction: FileStep)
    case keyComparisonFailed(any Error)
    case memory(MemoryShortage)
    case authentication(AuthenticationRefusal)
    case partialView(PartialView)
    case slots(SlotRefusal)
    case promotion(PromotionRefusal)

    package func text(in language: Language) -> String {
        switch self {
        case .tunnelAddress(let address, let receiver):
            language.localized(
                """
                \(receiver) can't reach \(address), which is the local end of a tunnel. Run rcdoctor inside the \
                servers' network, or specify their internal addresses with --map INSIDE=OUTSIDE.
                """
            )
        case .loopbackAddress(let address, let receiver):
            language.localized(
                """
                \(receiver) is on another host, and can't reach the loopback address \(address). Run rcdoctor with the \
                address that the other servers use instead.
                """
            )
        case .lostNodeResponds(let node):
            language.localized("\(node) was declared lost with --gone, but is responding again.")
        case .unloadedFile(let node, let file):
            "\(node) would overwrite its \(file == .aof ? "AOF" : "RDB file"), which contains data that "
                + "the server has not loaded. Move that file to another directory first."
        case .stopsMaster(let node):
            language.localized("\(node) is a master, so stopping it would cause an outage.")
        case .impossibleBackup(let copy):
            language.localized(
                """
                \(copy.node) would lose its data (\(copy.summary(language))). rcdoctor can't back up this replica, \
                because its master owns no slots. Run BGSAVE on the replica, copy the RDB file elsewhere, then make \
                the change manually.
                """
            )
        case .startedAsMaster(let node):
            language.localized("\(node) was started after the scan, and now runs as a master.")
        case .mayMergeClusters(let node):
            language.localized(
                """
                Adding \(node) could merge two clusters and delete keys, because the node's previous cluster may still \
                list it as a member. If that cluster no longer needs the node, first run CLUSTER RESET HARD on the \
                node to get a new ID.
                """
            )
        case .incompatibleFormat(let writer, let reader, let rdbVersion):
            "\(reader) can't read the data format of \(writer) (RDB version \(rdbVersion)). Run the same server version "
                + "on both first."
        case .wrongSavedRole(let node, let correction):
            language.localized(
                "Before you start \(node), correct its role in \(correction.file) (\(correction.summary))."
            )
        case .keyComparisonFailed(let error):
            "the keys can't be compared with those on the slot's owner: \(error)"
        case .memory(let refusal):
            refusal.text(in: language)
        case .authentication(let refusal):
            refusal.text(in: language)
        case .partialView(let refusal):
            refusal.text(in: language)
        case .slots(let refusal):
            refusal.text(in: language)
        case .promotion(let refusal):
            refusal.text(in: language)
        }
    }
}

/// Why advice must not promote a replica.
package enum PromotionRefusal: Refusal, Equatable {
    case secondMaster(NodeName, master: NodeName)
    case forbiddenBySetting(NodeName, setting: String, alternative: NodeName)
    case olderData(NodeName, alternative: NodeName)

    package func text(in language: Language) -> String {
        switch self {
        case .secondMaster(let node, let master):
            language.localized("\(node) would become a second master. Make it a replica of \(master) instead.")
        case .forbiddenBySetting(let node, let setting, let alternative):
            language.localized("\(node) is configured with \(setting). Promote \(alternative) instead.")
        case .olderData(let node, let alternative):
            language.localized("Promote \(alternative) instead, because it may have newer data than \(node).")
        }
    }
}

import ClusterModel
import Facts
import RESP

/// Reads slot migrations from CLUSTER GETSLOTMIGRATIONS (Valkey 9.0) and CLUSTER MIGRATION STATUS ALL (Redis 8.4).
struct SlotMigrationReader {
    let node: NodeName
    let clockSeconds: Int?

    func fact(_ reply: RESPValue) -> SlotMigrationFact? { valkey(reply) ?? redis(reply) }

    private func valkey(_ reply: RESPValue) -> SlotMigrationFact? {
        guard let name = reply["name"]?.string, let operation = reply["operation"]?.string?.lowercased(),
            let state = reply["state"]?.string
        else { return nil }
        return fact(
            reply,
            name: name,
            isExport: operation == "export",
            slots: reply["slot_ranges"]?.string ?? "",
            peer: reply[operation == "export" ? "target_node" : "source_node"]?.string,
            state: state,
            message: reply["message"]?.string,
            seconds: reply["last_update_time"]?.integer
        )
    }

    private func redis(_ reply: RESPValue) -> SlotMigrationFact? {
        guard let name = reply["id"]?.string, let operation = reply["operation"]?.string,
            let state = reply["state"]?.string
        else { return nil }
        let ended = [reply["end_time"], reply["start_time"], reply["create_time"]].compactMap { $0?.integer }.first {
            $0 > 0
        }
        return fact(
            reply,
            name: name,
            isExport: operation == "migrate",
            slots: reply["slots"]?.string ?? "",
            peer: reply[operation == "migrate" ? "dest" : "source"]?.string,
            state: state,
            message: reply["last_error"]?.string,
            seconds: ended.map { $0 / 1000 }
        )
    }

    private func fact(
        _ reply: RESPValue,
        name: String,
        isExport: Bool,
        slots: String,
        peer: String?,
        state: String,
        message: String?,
        seconds: Int64?
    ) -> SlotMigrationFact {
        let result =
            switch state {
            case "success", "completed": "done"
            case "failed", "cancelled", "canceled": "failed"
            default: "running"
            }
        // An unknown command is quoted with its arguments, which may be a password.
        let safe = message?.split(separator: ", with args beginning").first
        let excerpt = safe?.split(whereSeparator: \.isNewline).joined(separator: " ").prefix(200).description
        let text = excerpt.flatMap { $0.isEmpty ? nil : $0 }
        let isCancelled = state.hasPrefix("cancel")
        return SlotMigrationFact(
            node: node,
            name: name,
            direction: isExport ? "export" : "import",
            slots: SlotSet(text: slots.replacing(" ", with: ","))?.description ?? slots,
            peerID: peer,
            result: result,
            state: state,
            cause: result != "failed" ? nil : (isCancelled ? .cancelled : MigrationFailure(text ?? "")).rawValue,
            text: text,
            ageSeconds: seconds.flatMap { last in clockSeconds.map { max(0, $0.minus(Int(last))) } }
        )
    }
}

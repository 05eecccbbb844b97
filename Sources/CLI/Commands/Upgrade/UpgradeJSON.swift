import ClusterModel
import Foundation
import RepairPlanning
import Reports

/// The JSON report of a scan, with an additional `upgrade` key.
enum UpgradeJSON {
    static func data(_ report: Report, plan: UpgradePlan) throws -> Data {
        guard case .object(var document) = JSONReport.document(report) else { return Data() }
        document["upgrade"] = [
            "to": .string(plan.target.description),
            "from": .strings(plan.from.map(\.description)),
            "possible": .bool(plan.isPossible),
            "rollback": .string(plan.rollback.rawValue),
            "rollback_command": plan.rollbackCommand.map(JSONValue.string) ?? .null,
            "notes": .strings(plan.notes),
            "blocked": .bool(plan.isBlocked),
            "preparation": .array(plan.preparation.map(instruction)),
            "steps": .array(plan.steps.map(step)),
        ]
        return try JSONReport.data(.object(document))
    }

    private static func step(_ step: UpgradeStep) -> JSONValue {
        [
            "node": .string(step.node.text), "action": .string(step.kind.rawValue),
            "instructions": .array(step.instructions.map(instruction)),
        ]
    }

    private static func instruction(_ instruction: UpgradeInstruction) -> JSONValue {
        ["text": instruction.text.map(JSONValue.string) ?? .null, "commands": .strings(instruction.commands)]
    }
}

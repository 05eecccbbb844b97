import ClusterModel
import Gate
import RuleFormat

extension RepairStep: Codable {
    /// A step as plans and journals store it.
    private struct Record: Codable {
        let rule: String
        let findings: [String]
        let title: String
        let node: NodeName
        let run: Action
        let risk: Risk
        let first: [Action]?
        let rewrite: FileRewrite?
        let successor: NodeName?
        let savesFiles: Bool?
        let handover: Handover?
        let guards: [Condition]
        let checks: [Condition]
        let settle: EncodedAsMilliseconds?
        let checkWithin: EncodedAsMilliseconds
        let lastsFor: EncodedAsMilliseconds?
        let goneWithin: EncodedAsMilliseconds?
        let undo: Action?
        let undoNodes: [NodeName]?
        let undoGuards: [Condition]
        let undoLast: Bool
        let isAlternative: Bool?
        let restoresNodes: Bool?
        let stage: Int?
        let loses: String?
        let copies: String?
        let saves: [NodeName]?
        let pause: Gate.Pause?
        let mayChangeFileMode: Bool?
        let forUpgrade: Bool?
        let endsOutage: Bool?
        let addsMember: Bool?
        let plannedMove: Bool?
        let bestEffort: Bool?
        let source: String?
    }

    package init(from decoder: any Decoder) throws {
        let record = try Record(from: decoder)
        self.init(
            origin: StepOrigin(label: record.rule),
            findings: record.findings,
            title: record.title,
            node: record.node,
            action: record.run,
            risk: record.risk
        )
        precedingActions = record.first ?? []
        parameters = Parameters(
            fileRewrite: record.rewrite,
            newSlotOwner: record.successor,
            backsUpDataFiles: record.savesFiles ?? false,
            handover: record.handover,
            isForUpgrade: record.forUpgrade ?? false,
            endsOutage: record.endsOutage ?? false,
            addsMember: record.addsMember ?? false,
            isPlannedMove: record.plannedMove ?? false
        )
        guards = record.guards
        verification = Verification(
            checks: record.checks,
            delay: record.settle?.wrappedValue,
            timeout: record.checkWithin.wrappedValue,
            recheckDelay: record.lastsFor?.wrappedValue,
            resolutionTimeout: record.goneWithin?.wrappedValue
        )
        undo = record.undo.map { Undo($0, on: record.undoNodes, runsLast: record.undoLast) }
        undo?.nodesRequiredEmpty = record.undoGuards.map(\.node)
        ordering = Ordering(
            isFallback: record.isAlternative ?? false,
            isPartOfRecovery: record.restoresNodes ?? false,
            isBestEffort: record.bestEffort ?? false,
            passwordStage: record.stage
        )
        impact = Impact(
            warning: record.loses,
            dataAtRisk: record.copies,
            backedUpNodes: record.saves ?? [],
            writePause: record.pause,
            mayChangeFileMode: record.mayChangeFileMode ?? false
        )
        customRuleFile = record.source
    }

    package func encode(to encoder: any Encoder) throws {
        let record = Record(
            rule: origin.label,
            findings: findings,
            title: title,
            node: node,
            run: action,
            risk: risk,
            first: precedingActions.isEmpty ? nil : precedingActions,
            rewrite: parameters.fileRewrite,
            successor: parameters.newSlotOwner,
            savesFiles: parameters.backsUpDataFiles ? true : nil,
            handover: parameters.handover,
            guards: guards,
            checks: verification.checks,
            settle: verification.delay.map(EncodedAsMilliseconds.init),
            checkWithin: EncodedAsMilliseconds(wrappedValue: verification.timeout),
            lastsFor: verification.recheckDelay.map(EncodedAsMilliseconds.init),
            goneWithin: verification.resolutionTimeout.map(EncodedAsMilliseconds.init),
            undo: undo?.action,
            undoNodes: undo?.nodes,
            undoGuards: (undo?.nodesRequiredEmpty ?? []).map { Condition($0, kind: .noKeys) },
            undoLast: undo?.runsLast ?? false,
            isAlternative: ordering.isFallback ? true : nil,
            restoresNodes: ordering.isPartOfRecovery ? true : nil,
            stage: ordering.passwordStage,
            loses: impact.warning,
            copies: impact.dataAtRisk,
            saves: impact.backedUpNodes.isEmpty ? nil : impact.backedUpNodes,
            pause: impact.writePause,
            mayChangeFileMode: impact.mayChangeFileMode ? true : nil,
            forUpgrade: parameters.isForUpgrade ? true : nil,
            endsOutage: parameters.endsOutage ? true : nil,
            addsMember: parameters.addsMember ? true : nil,
            plannedMove: parameters.isPlannedMove ? true : nil,
            bestEffort: ordering.isBestEffort ? true : nil,
            source: customRuleFile
        )
        try record.encode(to: encoder)
    }
}

// A property that is missing here fails the test that compares the embedded rules with their files.

extension Rule: Archivable {
    package static var blank: Self { Rule(id: "") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.id, \.sql, \.optionalTables, \.parameters, \.tableUsage, \.title, \.severity)
        archive.transfer(&self, fields: \.harm, \.clientEffect, \.topology, \.key, \.subjects, \.confirmMilliseconds)
        archive.transfer(&self, fields: \.message, \.impact, \.breaks, \.symptomOf, \.isSuspect, \.explains, \.topics)
        archive.transfer(&self, fields: \.cause, \.isSymptom, \.isProvedByFiles, \.predictsStartup)
        archive.transfer(&self, fields: \.evidence, \.fixes, \.applies, \.tables, \.cases, \.explain, \.isFallback)
        archive.transfer(&self, fields: \.blocks, \.warnsOfDataLoss, \.obstacles)
        archive.transfer(&self, fields: \.basis, \.restsOn, \.mayCause, \.neededWitnesses)
        archive.transfer(&self, fields: \.falsePositives, \.references, \.words, \.fixKind)
    }
}

extension RuleCase: Archivable {
    package static var blank: Self { RuleCase("") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(
            &self,
            fields: \.name,
            \.sql,
            \.optionalTables,
            \.parameters,
            \.tableUsage,
            \.title,
            \.severity
        )
        archive.transfer(&self, fields: \.harm, \.clientEffect, \.topology, \.key, \.subjects, \.confirmMilliseconds)
        archive.transfer(&self, fields: \.message, \.impact, \.breaks, \.symptomOf, \.isSuspect, \.explains, \.topics)
        archive.transfer(&self, fields: \.evidence, \.fixes, \.fixKind, \.cause, \.blocks, \.isSymptom)
        archive.transfer(&self, fields: \.basis, \.restsOn, \.mayCause)
    }
}

extension RuleTexts: Archivable {
    package static var blank: Self { RuleTexts() }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.title, \.message, \.cause, \.impact, \.explain, \.fixes, \.words, \.cases)
        archive.transfer(&self, fields: \.restsOn, \.evidence)
    }
}

extension Dependencies: Archivable {
    package static var blank: Self { Dependencies(needs: [:]) }
    package mutating func transfer(with archive: inout RuleArchive) {
        self = Dependencies(needs: archive.transfer(needs), witnesses: archive.transfer(witnesses))
    }
}

extension RuleSubject: Archivable {
    package static var blank: Self { RuleSubject("") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.column, \.kind)
    }
}

extension RuleParameter: Archivable {
    package static var blank: Self { RuleParameter(name: "", value: .null, unit: "", meaning: "") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.name, \.value, \.unit, \.meaning)
    }
}

extension RuleTable: Archivable {
    package static var blank: Self { RuleTable(definition: "") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.definition)
    }
}

extension TableUsage: Archivable {
    package static var blank: Self { TableUsage(needed: [], rowSources: [], tables: []) }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.needed, \.rowSources, \.tables)
    }
}

extension RuleCommand: Archivable {
    package static var blank: Self {
        RuleCommand(title: "", risk: .safe, node: "", run: [], undo: [], resolvedWithinMilliseconds: nil, loses: nil)
    }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.title, \.risk, \.node, \.run, \.undo, \.resolvedWithinMilliseconds, \.loses)
    }
}

extension RuleExample: Archivable {
    package static var blank: Self { RuleExample(given: [], parameters: [:]) }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.given, \.parameters)
    }
}

extension GivenTable: Archivable {
    package static var blank: Self { GivenTable(table: "", rows: []) }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.table, \.rows)
    }
}

extension AdviceStep: Archivable {
    package static var blank: Self { AdviceStep("") }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.text, \.conditions, \.nodes, \.kind, \.arguments, \.place)
        archive.transfer(&self, fields: \.isReadOnly, \.isOptional, \.isPlainText)
    }
}

extension AdviceStep.Condition: Archivable {
    package static var blank: Self { Self() }
    package mutating func transfer(with archive: inout RuleArchive) {
        archive.transfer(&self, fields: \.name, \.values, \.isNegated)
    }
}

extension AdviceStep.Kind: Archivable {}
extension AdviceStep.Place: Archivable {}
extension Severity: Archivable {}
extension Risk: Archivable {}
extension FixKind: Archivable {}
extension Harm: Archivable {}
extension Basis: Archivable {}
extension WitnessKind: Archivable {}
extension BlockedWork: Archivable {}
extension ClientEffect: Archivable {}
extension Topology: Archivable {}
extension RuleSubject.Kind: Archivable {}

extension RuleScalar: Archivable {
    package static var blank: Self { .null }
    package mutating func transfer(with archive: inout RuleArchive) {
        let text =
            if case .text(let text) = self { archive.transfer(text: "'" + text) } else {
                archive.transfer(text: literal)
            }
        self =
            text.utf8.first == UInt8(ascii: "'")
            ? .text(String(text.unicodeScalars.dropFirst()))
            : Int64(text).map(Self.integer) ?? Double(text).map(Self.real) ?? .null
    }
}

extension RuleEvidence: Archivable {
    package static var blank: Self { .text(source: "", text: "") }
    package mutating func transfer(with archive: inout RuleArchive) {
        let parts =
            switch self {
            case .info(let node, let field): archive.transfer(["info", node, field])
            case .config(let node, let name): archive.transfer(["config", node, name])
            case .text(let source, let text): archive.transfer(["text", source, text])
            }
        switch parts[0] {
        case "info": self = .info(node: parts[1], field: parts[2])
        case "config": self = .config(node: parts[1], name: parts[2])
        default: self = .text(source: parts[1], text: parts[2])
        }
    }
}

extension RuleFix: Archivable {
    package static var blank: Self { .advice([]) }
    package mutating func transfer(with archive: inout RuleArchive) {
        var command = RuleCommand?.none
        var procedure = String?.none
        var risk = Risk.safe
        if case .command(let own) = self { command = own }
        if case .procedure(let name, _, let own) = self {
            procedure = name
            risk = own
        }
        if let command = archive.transfer(command) {
            self = .command(command)
        } else if let name = archive.transfer(procedure) {
            self = .procedure(name: name, title: archive.transfer(texts.joined()), risk: archive.transfer(risk))
        } else if case .advice(let steps) = self {
            self = .advice(archive.transfer(steps))
        }
    }
}

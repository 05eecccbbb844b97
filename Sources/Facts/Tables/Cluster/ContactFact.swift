/// How far an attempt to reach and use a node gets.
///
/// Each row is one observation about one step (rung); all sources fill this table, see ContactSource.
package struct ContactFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The initiator: the address of a node, the host of a client, clients for any client, or rcdoctor.
    package var origin: String
    /// Address of the target node.
    package var target: String
    /// Purpose: \(ContactPurpose.glossary).
    package var purpose: ContactPurpose
    /// The step; each depends on those before it: \(ContactRung.glossary).
    package var rung: ContactRung
    /// ok, or what is wrong: \(ContactResult.glossary).
    package var result: ContactResult
    /// 1 if rcdoctor tried it, for itself or on behalf of the origin; 0 if it was only reported.
    package var trial: Bool
    /// Seconds in this state; NULL if unknown.
    package var sinceSeconds: Int?
    /// How many seconds ago it was seen: 0 for now, NULL if unknown.
    package var ageSeconds: Int?
    /// How often it was seen; NULL if not counted.
    package var count: Int?
    /// Who reported it, in reply to what.
    package var source: String
    /// Verbatim text.
    package var text: String?
}

/// A contact that is currently broken, with its cause: the lowest step (rung) that fails.
///
/// One row for each origin, target and purpose; no rows while all contacts work.
package struct BrokenContactFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The initiator, as in contact.
    package var origin: String
    /// Address of the target node.
    package var target: String
    /// Purpose, as in contact.
    package var purpose: ContactPurpose
    /// Lowest rung that fails.
    package var rung: ContactRung
    /// What is wrong there, as in contact.
    package var result: ContactResult
    /// 1 if rcdoctor tried it.
    package var trial: Bool
    /// For how many seconds the contact has been broken; NULL if unknown.
    package var sinceSeconds: Int?
    /// How often this was seen; NULL if not counted.
    package var count: Int?
    /// Highest rung that is known to work; NULL if none is.
    package var holds: ContactRung?
    /// The end whose machine has a firewall that drops these packets; NULL if none is known.
    package var filterNode: String?
    /// The firewall rule.
    package var filter: String?
    /// Who reported it, in reply to what.
    package var source: String
    /// Verbatim text.
    package var text: String?
}

/// What the rules found, stored with the underlying facts.
package struct FindingFact: Fact {
    /// Stable fingerprint.
    package var id: String
    /// Rule ID.
    package var rule: String
    /// critical, error, warning or notice.
    package var severity: String
    /// One sentence.
    package var message: String
    /// Addresses it is about, separated by spaces.
    package var nodes: String
    /// ID of the finding that explains it.
    package var causedBy: String?
}

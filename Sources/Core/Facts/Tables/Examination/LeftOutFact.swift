/// User data that was seen and not stored: one row for each kind; --include-user-data stores it.
package struct LeftOutFact: Fact {
    /// client name, or key or channel name.
    package var what: PublicText
    /// How many, over all nodes.
    package var count: Int
}

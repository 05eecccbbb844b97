/// What the operator has permitted beyond the steps of the plan.
package struct RepairOptions: Sendable {
    /// An option as it is written on the command line.
    package enum Name: String, Sendable {
        case allowDestructive = "--allow destructive"
        case keepBoth = "--keep-both"
        case rewriteUnreadFiles = "--rewrite-unread-files"
    }

    /// `--allow destructive`: deleted keys may come back even where the plan could not foresee it.
    package var allowsDestructive = false
    /// `--keep-both`: if both sides of a migration have a key, the copy that clients don't read is renamed.
    package var keepsDuplicates = false
    /// `--rewrite-unread-files`, or the same consent at the prompt: a server may replace a file whose edits and mode
    /// rcdoctor can't preserve.
    package var rewritesUnreadFiles = false

    package init() {}
}

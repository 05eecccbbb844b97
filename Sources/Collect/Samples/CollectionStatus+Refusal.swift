package import Facts

extension CollectionStatus {
    /// Classifies the many errors that a server can return for a command that its version should support.
    package init(refusal: String) {
        let text = refusal.lowercased()
        self =
            if refusal.hasPrefix("NOPERM") {
                .denied
            } else if text.contains("unknown command") {
                .renamed
            } else {
                .unsupported
            }
    }
}

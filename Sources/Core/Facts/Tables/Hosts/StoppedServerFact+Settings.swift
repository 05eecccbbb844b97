extension StoppedServerFact {
    /// The names in `unsavedSettings`.
    package var unsavedSettingNames: [String] { unsavedSettings?.split(separator: ", ").map(String.init) ?? [] }
}

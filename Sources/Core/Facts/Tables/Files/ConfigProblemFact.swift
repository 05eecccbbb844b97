package import ClusterModel

/// Errors in config files, by line.
package struct ConfigProblemFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address that the node would have.
    package var node: NodeName
    /// Path of the file that the server is started with.
    package var origin: PathText
    /// File with the line: that one or one that it includes.
    package var file: PathText
    /// Line, counted from 1; 0 for the file as a whole.
    package var line: Int
    /// unknown-directive, unlisted-directive (a newer server may know it), bad-value, unbalanced-quotes, not-utf8,
    /// unreadable, include-cycle, include-depth, conflict (lines exclude each other), missing-path, undefined-variable,
    /// unexpanded-variable, bad-acl-line, duplicate-acl-user, acl-comment, young-acl-rule or acl-role; if the server is
    /// not known to reject the line, doubtful-directive or doubtful-value.
    package var kind: PublicText
    /// The offending text, as far as it can be shown: never a value.
    package var text: MessageText
    /// For an unknown directive: the known one that was probably meant.
    package var nearest: PublicText?
    /// What has to be true for this to be a problem, if the files do not show it: paths or recent_version.
    package var assumption: PublicText?
}

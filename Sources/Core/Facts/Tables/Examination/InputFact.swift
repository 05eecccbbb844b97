/// The detected type of each input file.
package struct InputFact: Fact {
    /// Path as shown to the user.
    package var path: PathText
    /// snapshot, capture, archive, rdb, aof, backup, config, sentinel_config, nodes_conf, acl, log, paste, compose, manifest,
    /// script, unit, template, spare, unstarted (a config file that no container uses, or an override that Compose merges
    /// only with -f), text (lines of pasted text that were not read), other (a file that mentions a server but is not
    /// needed) or unknown.
    package var kind: PublicText
    /// A summary of its contents, or why it was not recognized.
    package var detail: MessageText?
    /// Why the file, or settings that it refers to, could not be examined; equal to detail if the entire file was
    /// skipped.
    package var skipped: MessageText?
    /// What would supply the skipped part: newer_release, name_file, name_config, whole_file, render, add_file or scan_running.
    package var remedy: InputRemedy?
}

extension InputFact {
    /// The name of the text that was passed to `why`; the source of evidence from that text begins with it.
    package static let messageName = "the pasted message"
    /// The name of the input `-`.
    package static let standardInput = "standard input"
    /// The kind of lines that were not read; prose has no `skipped`, because it leaves the result complete.
    package static let textKind = "text"
}

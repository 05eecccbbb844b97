/// What each file that was given, or found in a folder, was taken for.
package struct InputFact: Fact {
    /// Path as shown to the user.
    package var path: String
    /// snapshot, capture, archive, rdb, aof, config, sentinel_config, nodes_conf, acl, log, paste, compose, manifest,
    /// script, unit, template, spare or unknown.
    package var kind: String
    /// In a few words what was found in it, or why it was not understood.
    package var detail: String?
    /// Why the file, or settings that it refers to, could not be examined; equal to detail if nothing of it was.
    package var skipped: String?
}

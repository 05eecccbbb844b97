/// What the user can do so that a skipped input is examined; the simplest remedy comes first.
package enum InputRemedy: String, Sendable, CaseIterable, FactConvertible {
    /// Use a later rcdoctor, or the tools of the server that wrote the file.
    case newerRelease = "newer_release"
    /// Name the file as a further target.
    case nameFile = "name_file"
    /// Name the file with `--conf`.
    case nameConfig = "name_config"
    /// Supply the file of which only an excerpt was given.
    case wholeFile = "whole_file"
    /// Fill in the placeholders of a template.
    case render
    /// Supply a file that the examined files refer to.
    case addFile = "add_file"
    /// Scan the running servers, because the settings are decided at startup.
    case scanRunning = "scan_running"
}

import CBuild
import Capture
import Facts

/// The version of this build.
enum Version {
    /// The release date, as YYYY-MM-DD.
    static let date = "2027-01-05"
    static let text = "3.0.0"

    /// The output of `--version`: the build, and the versions of the system libraries in use.
    static var summary: String {
        let commit = String(cString: rcdoctor_commit())
        let pcap = PcapLibrary.version?.split(separator: " ").dropFirst(2).first
        return """
            rcdoctor \(text)\(commit.isEmpty ? "" : " (\(commit))")
            SQLite \(FactStore.sqliteVersion)
            libpcap \(pcap ?? "is not installed: --interface and --filter are unavailable")

            """
    }
}

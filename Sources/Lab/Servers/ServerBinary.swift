package import ClusterModel
import Foundation
import Platform

/// The server binary of a lab.
package enum ServerBinary {
    /// The path given, or the first of `redis-server` and `valkey-server` in the search path.
    package static func locate(_ given: String? = nil) throws(LabError) -> String {
        if let given {
            let path = URL(fileURLWithPath: (given as NSString).expandingTildeInPath).standardizedFileURL.path
            guard isProgram(path) else { throw LabError.notExecutable(path: path) }
            return path
        }
        let search = Environment.variables["PATH"] ?? ""
        // A cron job or a service often has neither of these in its search path.
        let directories = search.split(separator: ":").map(String.init) + ["/usr/sbin", "/usr/local/bin"]
        for name in ["redis-server", "valkey-server"] {
            for directory in directories where isProgram("\(directory)/\(name)") { return "\(directory)/\(name)" }
        }
        throw LabError.noServer
    }

    /// Nil if the binary does not run; its start reports why.
    package static func version(of path: String) -> ServerVersion? {
        (try? SystemUtility([path, "--version"]).run()).flatMap { ServerVersion(versionOutput: $0.text) }
    }

    /// Debian's `redis-server` is a link to `redis-check-rdb`: `/proc/PID/exe` shows the link's target.
    static func resolved(_ path: String) -> String {
        URL(fileURLWithPath: path).resolvingSymlinksInPath().path
    }

    private static func isProgram(_ path: String) -> Bool {
        var isDirectory: ObjCBool = false
        let exists = FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
        return exists && !isDirectory.boolValue && FileManager.default.isExecutableFile(atPath: path)
    }
}

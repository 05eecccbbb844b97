import ClusterModel
import Foundation

/// Quotes words for pasting into a shell.
enum Shell {
    /// A path below the working directory is made relative; anything else stays as it is.
    static func path(_ target: String) -> String {
        let here = FileManager.default.currentDirectoryPath
        if target == here { return "." }
        return ShellWord.quoted(target.hasPrefix(here + "/") ? "./" + target.dropFirst(here.count + 1) : target)
    }
}

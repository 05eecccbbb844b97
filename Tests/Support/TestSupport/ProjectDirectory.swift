package import Foundation

/// The directory of the project: the ancestor of this file that holds `fixtures`.
package enum ProjectDirectory {
    package static func url() throws -> URL {
        var directory = URL(filePath: #filePath).resolvingSymlinksInPath().deletingLastPathComponent()
        while directory.path != "/" {
            if FileManager.default.fileExists(atPath: directory.appending(path: "fixtures").path) { return directory }
            directory.deleteLastPathComponent()
        }
        throw TestError("no folder above \(#filePath) holds fixtures")
    }

    /// A file of the project as text.
    package static func text(_ path: String) throws -> String {
        try String(contentsOf: url().appending(path: path), encoding: .utf8)
    }

    /// The sorted relative paths of all files with this suffix below a project directory.
    package static func files(below directory: String, ending: String) throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: url().appending(path: directory).path)
            .filter { $0.hasSuffix(ending) }
            .sorted()
    }
}

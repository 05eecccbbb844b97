import ClusterModel
import Platform

/// Reads config files for which no start command is known, each with the part of the disk that belongs to it.
struct ConfigLoader {
    private static let installationDirectories = ["/etc", "/usr/local/etc"]

    let disk: FileTree
    /// The files and directories that come from another host.
    let foreign: Set<String>
    /// The files that were copied from pasted text, by path.
    let pasted: [String: PastedFile]
    /// The version that will read the files, unless an image specifies one.
    let release: ServerRelease?

    /// Returns the directory within which a file's paths are resolved on disk, such as a home directory.
    func visibleRoot(from path: String, root: String) -> String {
        if let outermost = foreign.filter({ FilePath.isWithin(path, of: $0) }).min() {
            return outermost == path ? FilePath.directory(of: path) : outermost
        }
        let home = "/" + FilePath.parts(FilePath.directory(of: path)).prefix(2).joined(separator: "/")
        let rootContainsHome = root != "/" && FilePath.isWithin(home, of: root)
        return rootContainsHome ? root : home
    }

    func sample(_ path: String, root: String) -> ConfigSample {
        let visibleDirectory = visibleRoot(from: path, root: root)
        let visibleFiles = FileTree(DeployedFiles(disk: disk, root: visibleDirectory))
        let masking: ConfigLines.Masking = pasted[path] == nil ? .addressesAndNumbers : .anyValue
        var config = ConfigSample(path, files: visibleFiles, masking: masking)

        let isForeign = foreign.contains { FilePath.isWithin(path, of: $0) }
        let isInstalled = Self.installationDirectories.contains { FilePath.isWithin(path, of: $0) }
        let belongsToThisHost = !isForeign && (isInstalled || Self.hasAbsolutePath(config, within: visibleDirectory))
        if belongsToThisHost { config = ConfigSample(path, files: disk, masking: isInstalled ? .none : masking) }

        config.isForeign = isForeign
        if let block = pasted[path] { config.setOrigin(block) }
        config.release = release
        return config
    }

    private static func hasAbsolutePath(_ config: ConfigSample, within directory: String) -> Bool {
        guard directory != "/" else { return false }
        let arguments = config.lines.lines.flatMap(\.directive.arguments)
        return arguments.contains { $0.hasPrefix("/") && FilePath.isWithin($0, of: directory) }
    }
}

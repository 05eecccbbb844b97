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

    /// Returns the directory within which a file's paths are resolved on disk.
    ///
    /// For a file from another host, that is the copied directory. Otherwise it is the first two levels of the file's
    /// directory, such as `/home/alice`, or the scanned directory `root` if that is further up, but is not `/`.
    func visibleRoot(from path: String, root: String) -> String {
        if let outermost = foreign.filter({ FilePath.isWithin(path, of: $0) }).min() {
            let isSingleFile = outermost == path
            return isSingleFile ? FilePath.directory(of: path) : outermost
        }
        let home = "/" + FilePath.parts(FilePath.directory(of: path)).prefix(2).joined(separator: "/")
        let rootContainsHome = root != "/" && FilePath.isWithin(home, of: root)
        return rootContainsHome ? root : home
    }

    /// Reads a config file with access only to its visible root, or to the whole disk if it belongs to this host.
    func sample(_ path: String, root: String) -> ConfigSample {
        let visibleDirectory = visibleRoot(from: path, root: root)
        let visibleFiles = FileTree(DeployedFiles(disk: disk, root: visibleDirectory))
        let masking: ConfigLines.Masking = pasted[path] == nil ? .addressesAndNumbers : .anyValue
        var config = ConfigSample(path, files: visibleFiles, masking: masking)

        let isForeign = foreign.contains { FilePath.isWithin(path, of: $0) }
        let isInstalled = Self.installationDirectories.contains { FilePath.isWithin(path, of: $0) }
        let belongsToThisHost = !isForeign && (isInstalled || Self.hasAbsolutePath(config, within: visibleDirectory))
        if belongsToThisHost {
            // Nobody hides values in a file that is installed.
            config = ConfigSample(path, files: disk, masking: isInstalled ? .none : masking)
        }

        config.isForeign = isForeign
        if let pastedFile = pasted[path] { config.setOrigin(pastedFile) }
        config.release = release
        return config
    }

    /// Whether a setting has an absolute path below `directory`, which shows that the file was written for this disk.
    private static func hasAbsolutePath(_ config: ConfigSample, within directory: String) -> Bool {
        guard directory != "/" else { return false }
        let arguments = config.lines.lines.flatMap(\.directive.arguments)
        return arguments.contains { $0.hasPrefix("/") && FilePath.isWithin($0, of: directory) }
    }
}

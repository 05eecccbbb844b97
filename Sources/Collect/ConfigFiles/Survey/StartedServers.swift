import Facts
import Platform

/// Reads the settings for each start command, and sets aside the servers whose start is not known exactly.
struct StartedServers {
    private(set) var examined: [ConfigSample] = []
    private(set) var unexamined = UnexaminedServers()
    /// The config files that unexamined servers read unchanged, without the servers' arguments.
    private(set) var unexaminedConfigs: [ConfigSample] = []
    /// The paths of the examined config files.
    private let configs: [String]
    private let project: Project
    private let release: ServerRelease?

    init(configs: [String], project: Project, release: ServerRelease?) {
        self.configs = configs
        self.project = project
        self.release = release
    }

    /// Adds the server to `examined`, or to `unexamined` if its start or its settings are not known exactly.
    mutating func add(_ start: ServerStart) {
        var start = start
        // Another script may have prepared its files.
        start.files.written.merge(project.generated) { own, _ in own }
        if start.omission == nil, let server = server(for: start) {
            start.omission = server.lines.omission
            if start.omission == nil { examined.append(server) }
        }
        guard start.omission != nil else { return }
        unexamined.starts.append(start)
        guard let path = start.config, path.isKnown, start.files.change(of: path) == nil, start.files.exists(path)
        else { return }
        start.options = []
        start.defaults = []
        var config = ConfigSample(start)
        config.release = start.container?.image.executable ?? release
        unexaminedConfigs.append(config)
    }

    /// Reads the settings of a server; a missing config file is replaced by a similar one, or recorded as a gap.
    ///
    /// - Returns: nil if the config file is unavailable and the server has no options.
    private func server(for start: ServerStart) -> ConfigSample? {
        var start = start
        // A file that a script may write does not count as missing.
        if let path = start.config, start.files.change(of: path) == nil, !start.files.exists(path) {
            // The file is installed somewhere else, or the script is started in another directory.
            if start.container == nil, let copy = Layout.bestMatch(for: path.rendered, among: configs) {
                substitute(copy, for: path.rendered, in: &start)
            } else {
                project.record(Self.gap(forMissingConfig: path, in: start.files), in: start.place.file)
                guard !start.options.isEmpty else { return nil }
                start.config = nil
                start.isComplete = false
            }
        }
        var config = ConfigSample(start)
        let releaseOfImage = start.container?.image.executable
        config.release = releaseOfImage ?? release
        return config
    }

    /// Starts the server with an examined file, in the directory from which the original path leads to that file.
    private func substitute(_ copy: String, for path: String, in start: inout ServerStart) {
        let directory = start.directory.rendered
        let root = project.files.root
        // A path outside of the examined files says nothing about the working directory.
        if FilePath.isWithin(directory, of: root), FilePath.isWithin(path, of: root) {
            let relativePath = String(path.trimmingPrefix(directory))
            let endsAlike = copy.hasSuffix(relativePath)
            let newDirectory = endsAlike ? String(copy.dropLast(relativePath.count)) : FilePath.directory(of: copy)
            start.directory = PartialText(newDirectory)
        }
        start.config = PartialText(copy)
        start.isCertain = false
    }

    private static func gap(forMissingConfig path: PartialText, in files: DeployedFiles) -> InputGap {
        // A word without this extension may be a password.
        let canBeShown = path.isKnown && path.fileName.hasSuffix(".conf")
        let name = canBeShown ? path.fileName.rendered : "a config file"
        let isMountedFromHost = files.mount(of: path) != nil && files.location(path).hasPrefix("/")
        let isMountedFromOutside = isMountedFromHost && files.onDisk(path) == nil
        let place = isMountedFromOutside ? "mounted from outside" : "not among"
        return InputGap(
            "starts a server with \(name), which is \(place) the examined files",
            remedy: path.isKnown ? .addFile : .scanRunning
        )
    }
}

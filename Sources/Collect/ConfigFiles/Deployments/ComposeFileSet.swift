import Platform

/// Decides which files `docker compose` merges.
///
/// Source: `WithDefaultConfigPath` and `WithConfigFileEnv` in `cli/options.go` of compose-go 2.18.
struct ComposeFileSet {
    /// In the order of preference.
    private static let baseNames = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"]
    private static let overrideNames = [
        "compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml",
    ]

    /// The files that are merged into a file, in order, by the path of that file.
    private(set) var overrides: [String: [String]] = [:]
    /// The override files beside a default file that Compose does not read.
    private(set) var ignored: Set<String> = []

    /// - Parameter paths: the examined YAML files.
    init(_ paths: [String], project: Project) {
        let disk = project.files.disk
        let examined = Set(paths)
        for directory in Set(paths.map(FilePath.directory)) {
            func existing(_ names: [String]) -> [String] {
                names.map { FilePath.normalized(FilePath.absolute($0, in: directory)) }.filter(disk.isFile)
            }
            let usual = existing(Self.baseNames).prefix(1) + existing(Self.overrideNames).prefix(1)
            let variables = project.composeVariables(in: directory, reportsErrors: false)
            let separator = variables["COMPOSE_PATH_SEPARATOR"]?.known ?? ":"
            let listed = variables["COMPOSE_FILE"]?.known?.split(separator: separator).map(String.init)
            let files = listed.map(existing) ?? (existing(Self.baseNames).isEmpty ? [] : Array(usual))
            guard let base = files.first, examined.contains(base) else { continue }
            overrides[base] = Array(files.dropFirst())
            ignored.formUnion(Set(existing(Self.overrideNames)).subtracting(files))
        }
        // With `-f`, it is a convention to pass NAME.override.yml after NAME.yml.
        let merged = Set(overrides.values.joined())
        for path in paths where overrides[path] == nil {
            let stem = path.replacing(/\.ya?ml$/, with: "")
            let own = [".override.yml", ".override.yaml"].map { stem + $0 }.first(where: disk.isFile)
            guard let own, !merged.contains(own) else { continue }
            overrides[path] = [own]
            ignored.remove(own)
        }
    }

    func isOverride(_ path: String) -> Bool { ignored.contains(path) || overrides.values.joined().contains(path) }
}

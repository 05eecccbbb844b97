import Facts
import Platform

/// Lists the compose files that may change or add a server, but are not part of what was examined.
struct UnmergedComposeFiles {
    /// The keys of a service that can change the settings of its server.
    private static let settingKeys = ["command", "entrypoint", "environment", "env_file", "volumes"]

    let files: FileGroup
    let project: Project
    let inventory: InputInventory

    /// - Parameter servers: what the examined compose files start.
    func list(except merged: ComposeFileSet, servers: [ServerStart]) {
        for path in files[.yaml] where FilePath.name(of: path).contains("compose") {
            let text = (try? project.files.disk.savedText(path)) ?? ""
            if text.mentions("include:") { listIncludes(of: path) }
            let startsServers = servers.contains { $0.container?.place.file == path }
            guard text.mentions("services:"), !startsServers, !merged.isOverride(path), !project.isUsed(path) else {
                continue
            }
            listIfOverride(path, of: servers.compactMap(\.container))
        }
    }

    /// An included file among the examined ones is read as a project of its own.
    private func listIncludes(of path: String) {
        let entries = project.documents(path).first?["include"]?.items ?? []
        for name in entries.flatMap({ ($0["path"] ?? $0).asList }).compactMap(\.text) {
            let included = FilePath.normalized(FilePath.absolute(name, in: FilePath.directory(of: path)))
            guard !files[.yaml].contains(included) else { continue }
            if !project.files.disk.isFile(included) {
                project.record(
                    InputGap("it includes a file that is not among the examined ones", remedy: .addFile),
                    in: path
                )
            } else if project.files.disk.mentionsServer(in: included) {
                let reason = "\(FilePath.name(of: path)) includes this file, which is not among the examined ones"
                inventory.skip(included, kind: .compose, reason: reason, remedy: .nameFile)
            }
        }
    }

    /// Lists a file such as `compose.prod.yaml`, whose services lack an image because they add to those of another file.
    private func listIfOverride(_ path: String, of containers: [Container]) {
        let beside = containers.filter { FilePath.directory(of: $0.place.file) == FilePath.directory(of: path) }
        let changesServer = (project.documents(path).first?["services"]?.entries ?? []).contains { name, service in
            beside.contains { $0.workload == name } && Self.settingKeys.contains { service[$0] != nil }
        }
        guard changesServer else { return }
        let detail =
            "Compose merges it only with -f. To examine the result: docker compose -f … config | rcdoctor scan -"
        inventory.note(path, kind: .unstarted, detail: detail)
    }
}

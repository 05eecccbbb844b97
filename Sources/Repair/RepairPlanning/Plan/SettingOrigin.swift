import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import HostAccess
import Hosts
import Localization
import RuleFormat

/// Where a server in a container reads its settings at startup; a change persists only if it is made there.
struct SettingOrigin {
    private let container: ServerContainer
    /// The file that the server has read; nil if there is none.
    private let file: String?
    private let usersFile: String?
    private let dataDirectory: String?
    private let language: Language

    /// Nil for a node whose container is not known.
    init?(of node: NodeName, examination: Examination) {
        guard let container = examination.hosts.containers[node] else { return nil }
        self.init(of: container, server: examination.deployment.running(node), language: examination.language)
    }

    /// - Parameter server: the replies of the container's server; nil if the server did not respond.
    init(of container: ServerContainer, server: Server?, language: Language) {
        func path(_ text: String?) -> String? { text?.isEmpty == false ? text : nil }
        let directory = path(server?["dir"])
        self.container = container
        self.language = language
        file = path(server?.configFile ?? container.start.configFile)
        usersFile = path(server?["aclfile"]).map { $0.hasPrefix("/") ? $0 : "\(directory ?? "")/\($0)" }
        dataDirectory = directory
    }

    private var mount: ContainerStart.Mount? { file.flatMap(container.start.mount) }

    /// Whether the server can rewrite a file, and the result may survive the replacement of the container.
    private func canPersist(_ path: String?) -> Bool {
        guard let path else { return false }
        return container.start.mount(of: path)?.isLasting == true && container.writer(of: path)?.isCertain != true
    }

    /// Whether an action writes the config file or the ACL file.
    func isSave(_ action: Action) -> Bool {
        if case .sentinelSet = action { true } else { action == .rewriteConfig || action == .saveUsers }
    }

    /// Whether an action does nothing but write a file that a new container will not find.
    func isEphemeral(_ action: Action) -> Bool {
        action == .rewriteConfig && !canPersist(file) || action == .saveUsers && !canPersist(usersFile)
    }

    /// The note that replaces an ephemeral action in advice.
    func reminder(for action: Action) -> String {
        let place = source(of: action == .saveUsers ? usersFile : file)
        return language.localized("Also make this change in \(place), or a restart will undo it.")
    }

    /// Says that Helm or an operator owns the workload; nil if neither does.
    private var managerNote: String? {
        container.manager.map {
            language.localized(
                "\(owner) is managed by \($0). Make spec and config changes there, or they will be overwritten."
            )
        }
    }

    /// Says where the password belongs; nil in Docker.
    private var passwordNote: String? {
        guard container.platform == .kubernetes else { return nil }
        let secret = container.passwordSecretName ?? mount?.source.flatMap { $0.isSecret ? $0.name : nil }
        return secret.map { language.localized("Store the password in the Secret \($0).") }
            ?? language.localized("Keep the password in a Secret.")
    }

    /// What has to be edited to change a line of the config file.
    var configSource: String { canPersist(file) && container.manager == nil ? file ?? owner : source(of: file) }

    /// Notes on where else the operator must make the change.
    func notes(on action: Action) -> [String] {
        let fileNote = (action == .saveUsers ? usersFile : file).flatMap(fileNote) ?? managerNote
        return [isSave(action) ? fileNote : nil, action.changesPassword ? passwordNote : nil].compactMap(\.self)
    }

    /// What the data directory needs so that the server can write there.
    var volumeAdvice: String {
        let permissions =
            container.platform == .kubernetes
            ? language.localized(" If the server lacks write permission, set securityContext.fsGroup in \(owner).")
            : language.localized(" The directory must be owned by the container's user.")
        guard let dataDirectory else {
            return language.localized("The data directory needs a writable volume with free space.") + permissions
        }
        guard let mount = container.start.mount(of: dataDirectory), mount.isLasting else {
            return language.localized(
                """
                \(dataDirectory) is not on a writable, persistent volume. Mount one at that path in \(owner). This \
                recreates the container, so first back up the data or fail over to a replica.
                """
            )
        }
        let space = mount.claim.map {
            language.localized("If the volume of \(dataDirectory) is full, expand the PersistentVolumeClaim \($0).")
        }
        return (space ?? language.localized("Make sure that the volume of \(dataDirectory) has free space."))
            + permissions
    }

    /// Advice on making the actions of a plan survive a restart; empty if the server's own files are enough.
    ///
    /// The texts are the same for all containers of a workload, and hold no password.
    func advice(toPersist actions: [Action]) -> [Instruction] {
        var change: Instruction?
        var texts: [String?] = []
        if actions.contains(.rewriteConfig) {
            let settings = actions.compactMap {
                if case .set(let name, let value) = $0 { (name: name, value: value) } else { nil }
            }
            change = advice(toPersistSettings: settings)
            // No patch covers roles and users, although a restart reverts them too.
            if settings.isEmpty || settings.count + actions.count(where: isSave) < actions.count {
                texts.append(writerNote(on: file) != nil || canPersist(file) ? file.flatMap(fileNote) : warning)
            }
        } else if !actions.contains(.saveUsers) {
            texts.append(file.flatMap(fileNote))
        }
        if actions.contains(.saveUsers) { texts.append(usersFile.flatMap(fileNote)) }
        let steps = [change].compactMap(\.self) + texts.compactMap(\.self).map { Instruction($0) }
        return steps.isEmpty ? managerNote.map { [Instruction($0)] } ?? [] : steps
    }

    /// The object that a file's contents come from.
    private func source(of path: String?) -> String {
        let mount = path.flatMap(container.start.mount)
        let hostPath = writerNote(on: path) == nil ? mount?.hostPath : nil
        return container.manager ?? mount?.source.map { "\($0.kind) \($0.name)" } ?? hostPath ?? owner
    }

    /// Nil if changes to the file persist.
    private func fileNote(on path: String) -> String? {
        let writer = writerNote(on: path)
        let place = source(of: path)
        guard writer != nil || !canPersist(path) else { return nil }
        return (writer ?? "") + language.localized("To persist a change to \(path), make it in \(place).")
    }

    private func writerNote(on path: String?) -> String? {
        guard let path, let writer = container.writer(of: path), writer.isCertain || canPersist(path) else {
            return nil
        }
        let name =
            writer.isInitContainer ? language.localized("An init container") : language.localized("The start script")
        return writer.isCertain
            ? language.localized("\(name) regenerates \(path) for each new container. ")
            : language.localized("\(name) may regenerate \(path) for each new container. ")
    }

    /// The warning for a plan that changes roles or users, which a restart would revert.
    private var warning: String {
        language.localized(
            """
            The servers of \(owner) can't save their config, so a restart reverts changes to roles and ACL users. \
            Update their startup configuration too.
            """
        )
    }

    /// Nil if CONFIG REWRITE persists all of the settings.
    private func advice(toPersistSettings settings: [(name: String, value: CommandWord)]) -> Instruction? {
        let given = container.start.settingNames
        let writer = writerNote(on: file)
        let open = settings.filter { !canPersist(file) || writer != nil || given?.contains($0.name) != false }
        guard !open.isEmpty else { return nil }
        let isArgument = open.contains { given?.contains($0.name) == true }
        // A password belongs in a Secret, which only arguments can refer to.
        let needsArguments = file == nil || isArgument || open.contains { variable(for: $0.value) != nil }
        var change =
            if let manager = container.manager {
                Instruction(
                    language.localized("Set this in \(manager), which manages \(owner):"),
                    commands: directives(open)
                )
            } else if given == nil {
                Instruction(
                    language.localized("Add these settings to the server's start script in \(owner):"),
                    commands: directives(open)
                )
            } else if needsArguments {
                inArguments(open)
            } else if writer != nil {
                Instruction(
                    language.localized("Set this in the template or script that generates the file:"),
                    commands: directives(open)
                )
            } else {
                inFile(open)
            }
        let names = open.map(\.name).joined(separator: ", ")
        let lead =
            canPersist(file) && !isArgument
            ? language.localized("A restart may undo the change to \(names). ")
            : language.localized("A restart undoes the change to \(names). ")
        change.text = lead + (writer ?? "") + change.text
        return change
    }

    /// The variable that holds a password: that of requirepass, as all nodes are meant to have one password.
    private func variable(for value: CommandWord) -> String? {
        if case .secret = value { container.start.variable(of: "requirepass") } else { nil }
    }

    private func shown(_ value: CommandWord) -> String {
        if case .secret = value, !value.isFromFile {
            language.localized("<the value of requirepass>")
        } else {
            value.shown
        }
    }

    /// The workload or compose file that defines the container, or else the container itself.
    private var owner: String {
        guard let workload = container.workload else { return container.name }
        return workload.file ?? "\(workload.kind) \(workload.name)"
    }

    private func directives(_ settings: [(name: String, value: CommandWord)]) -> [String] {
        settings.map { "# \($0.name) \(shown($0.value))" }
    }

    private func inFile(_ settings: [(name: String, value: CommandWord)]) -> Instruction {
        let path = file ?? ""
        let lines = directives(settings)
        if let mount, let source = mount.source {
            let edit = (container.tool + ["edit", source.kind.lowercased(), source.name]).joined(separator: " ")
            let key = mount.key(of: path)
            let text = language.localized("Set this in \(key) of the \(source.kind) \(source.name):")
            return Instruction(text, commands: [edit] + lines)
        }
        guard let mount, let hostPath = mount.hostPath else {
            return Instruction(
                language.localized("Set this where the image or the pod defines \(path):"),
                commands: lines
            )
        }
        let place = [hostPath, mount.key(of: path)].filter { !$0.isEmpty }.joined(separator: "/")
        return Instruction(language.localized("Set this in \(place) on the Docker host:"), commands: lines)
    }

    private func inArguments(_ settings: [(name: String, value: CommandWord)]) -> Instruction {
        let arguments = settings.flatMap { name, value -> [String?] in
            if case .text(let text) = value {
                ["--" + name, text]
            } else {
                ["--" + name, variable(for: value).map { "$(\($0))" }]
            }
        }
        guard let workload = container.workload, let list = container.start.argumentList, !arguments.contains(nil)
        else {
            let line = "# " + settings.map { "--\($0.name) \(shown($0.value))" }.joined(separator: " ")
            return Instruction(language.localized("Set these server arguments in \(owner):"), commands: [line])
        }
        // If two arguments set the same setting, the later one wins.
        let path = "/spec/template/spec/containers/\(container.position)/\(list)/-"
        let operations = arguments.compactMap(\.self).map {
            #"{"op":"add","path":"\#(path)","value":\#($0.debugDescription)}"#
        }
        let command = ["patch", workload.kind.lowercased(), workload.name, "--type", "json", "-p"]
        let text = language.localized(
            "Update the arguments in the \(owner) and in its manifest. This may restart the pods one by one:"
        )
        let patch = "[" + operations.joined(separator: ",") + "]"
        return Instruction(text, actions: [.init(.kubectl, arguments: command + [patch])])
    }
}

extension Action {
    /// Whether the action changes the password of the default user, or the one that a replica or a Sentinel sends.
    var changesPassword: Bool {
        switch self {
        case .set(let name, _): ["requirepass", "masterauth"].contains(name)
        case .sentinelSet(_, let name, _): name == "auth-pass"
        case .setUser("default", let rules): rules.allSatisfy { if case .marked = $0 { true } else { false } }
        default: false
        }
    }
}

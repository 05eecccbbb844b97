import ClusterModel
import Examination
import Hosts
import Localization
import MachineAccess
import Nodes

/// Where a server in a container takes its settings from at its next start; a change lasts only if it is made there.
struct SettingOrigin {
    private let container: ServerContainer
    /// The file that the server has read; nil if there is none.
    private let file: String?
    private let language: Language

    /// Nil for a node whose container is not known.
    init?(of node: String, examination: Examination) {
        guard let container = examination.machines.containers[node] else { return nil }
        self.container = container
        file = examination.member(node)?.info?["config_file"].flatMap { $0.isEmpty ? nil : $0 }
        language = examination.language
    }

    private var mount: ContainerStart.Mount? { file.flatMap(container.start.mount) }

    /// Whether CONFIG REWRITE works, and a new container finds what it has written.
    var isRewritable: Bool { mount?.isLasting == true }

    /// The note that replaces an ineffective CONFIG REWRITE in advice.
    var reminder: String {
        let place = container.workload?.manager ?? mount?.source.map { "\($0.kind) \($0.name)" } ?? owner
        return language.localized("a restart undoes this: change it in \(place), too")
    }

    /// The warning for a plan that changes roles or users, which a restart would revert.
    var warning: String {
        language.localized(
            """
            The servers of \(owner) can't save their config, so a restart brings back the master and the users \
            that they were started with. Change these where they come from.
            """
        )
    }

    /// Advice on making the settings survive a restart; nil if CONFIG REWRITE persists all of them.
    ///
    /// It is the same text for all containers of a workload, and holds no password.
    func advice(toPersist settings: [(name: String, value: CommandWord)]) -> String? {
        let given = container.start.settingNames
        let open = settings.filter { !isRewritable || given?.contains($0.name) != false }
        guard !open.isEmpty else { return nil }
        // A password belongs in a Secret, which only arguments can refer to.
        let needsArguments =
            file == nil || open.contains { given?.contains($0.name) == true || variable(for: $0.value) != nil }
        let change = given == nil ? inScript(open) : needsArguments ? inArguments(open) : inFile(open)
        let names = open.map(\.name).joined(separator: ", ")
        var lines = [language.localized("A restart undoes the change of \(names). ") + change]
        if let manager = container.workload?.manager {
            lines.append(
                language.localized(
                    "It belongs to the \(manager), which undoes edits by hand: make the change there instead."
                )
            )
        }
        return lines.joined(separator: "\n")
    }

    /// The variable that holds a password: that of requirepass, as all nodes are meant to have one password.
    private func variable(for value: CommandWord) -> String? {
        if case .secret = value { container.start.variable(of: "requirepass") } else { nil }
    }

    private func shown(_ value: CommandWord) -> String {
        if case .secret = value {
            language.localized("<the value of requirepass>")
        } else {
            value.shown
        }
    }

    private var owner: String {
        guard let workload = container.workload else { return container.name }
        return workload.file ?? "\(workload.kind) \(workload.name)"
    }

    private func inScript(_ settings: [(name: String, value: CommandWord)]) -> String {
        language.localized("A script starts the server; give it these settings, in \(owner):")
            + settings.map { "\n  # \($0.name) \(shown($0.value))" }.joined()
    }

    private func inFile(_ settings: [(name: String, value: CommandWord)]) -> String {
        let (path, lines) = (file ?? "", settings.map { "\n  # \($0.name) \(shown($0.value))" }.joined())
        if let mount, let source = mount.source {
            let edit = (container.tool + ["edit", source.kind.lowercased(), source.name]).joined(separator: " ")
            let key = mount.key(of: path)
            return language.localized("Set this in \(key) of the \(source.kind) \(source.name):")
                + "\n  \(edit)" + lines
        }
        guard let mount, let hostPath = mount.hostPath else {
            return language.localized("Set this where the image or the pod gets its \(path):") + lines
        }
        let place = [hostPath, mount.key(of: path)].filter { !$0.isEmpty }.joined(separator: "/")
        return language.localized("Set this in \(place) on the Docker host:") + lines
    }

    private func inArguments(_ settings: [(name: String, value: CommandWord)]) -> String {
        let arguments = settings.flatMap { name, value -> [String?] in
            if case .text(let text) = value {
                ["--" + name, text]
            } else {
                ["--" + name, variable(for: value).map { "$(\($0))" }]
            }
        }
        guard let workload = container.workload, let list = container.start.argumentList, !arguments.contains(nil)
        else {
            return language.localized("Set these arguments of each server, in \(owner):")
                + "\n  # " + settings.map { "--\($0.name) \(shown($0.value))" }.joined(separator: " ")
        }
        // Of two arguments for one setting, the later one counts.
        let path = "/spec/template/spec/containers/\(container.position)/\(list)/-"
        let operations = arguments.compactMap(\.self).map {
            #"{"op":"add","path":"\#(path)","value":\#($0.debugDescription)}"#
        }
        let command = container.tool + ["patch", workload.kind.lowercased(), workload.name, "--type", "json", "-p"]
        return language.localized(
            "Add it to the arguments in the \(owner) and in its manifest; this may restart the pods one by one:"
        ) + "\n  "
            + (command + ["[" + operations.joined(separator: ",") + "]"]).map(ShellWord.quoted).joined(separator: " ")
    }
}

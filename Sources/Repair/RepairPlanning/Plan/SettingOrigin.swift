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
    init?(of node: String, _ examination: Examination) {
        guard let container = examination.machines.containers[node] else { return nil }
        self.container = container
        file = examination.member(node)?.info?["config_file"].flatMap { $0.isEmpty ? nil : $0 }
        language = examination.language
    }

    private var mount: ContainerStart.Mount? { file.flatMap(container.start.mount) }

    /// Whether CONFIG REWRITE works, and a new container finds what it has written.
    var isRewritable: Bool { mount?.isLasting == true }

    /// In place of a CONFIG REWRITE that can't work.
    var reminder: String {
        let place = container.workload?.manager ?? mount?.source.map { "\($0.kind) \($0.name)" } ?? owner
        return language.either("a restart undoes this: change it in \(place), too", "重启会撤销这项修改：请同时在 \(place) 中修改")
    }

    /// For a plan that changes more than settings.
    var warning: String {
        language.either(
            "The servers of \(owner) can't save their config, so a restart brings back the master and the users that they were started with. Change these where they come from.",
            "\(owner) 的服务器无法保存配置，重启后会恢复启动时的主节点和用户。请在它们的来源处修改。"
        )
    }

    /// What to change so that the settings survive a restart; nil if CONFIG REWRITE sees to all of them.
    ///
    /// It is the same text for all containers of a workload, and holds no password.
    func patch(_ settings: [(name: String, value: CommandWord)]) -> String? {
        let given = container.start.settingNames
        let open = settings.filter { !isRewritable || given?.contains($0.name) != false }
        guard !open.isEmpty else { return nil }
        // A password belongs in a Secret, which only arguments can refer to.
        let needsArguments =
            file == nil || open.contains { given?.contains($0.name) == true || variable(for: $0.value) != nil }
        let change = given == nil ? inScript(open) : needsArguments ? inArguments(open) : inFile(open)
        let names = open.map(\.name).joined(separator: ", ")
        var lines = [language.either("A restart undoes the change of \(names). ", "重启会撤销对 \(names) 的修改。") + change]
        if let manager = container.workload?.manager {
            lines.append(
                language.either(
                    "It belongs to the \(manager), which undoes edits by hand: make the change there instead.",
                    "它由 \(manager) 管理，手工修改会被撤销：请改在那里修改。"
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
            language.either("<the value of requirepass>", "<requirepass 的值>")
        } else {
            value.shown
        }
    }

    private var owner: String {
        guard let workload = container.workload else { return container.name }
        return workload.file ?? "\(workload.kind) \(workload.name)"
    }

    private func inScript(_ settings: [(name: String, value: CommandWord)]) -> String {
        language.either(
            "A script starts the server; give it these settings, in \(owner):",
            "服务器由脚本启动；请在 \(owner) 中为它加上这些设置："
        )
            + settings.map { "\n  # \($0.name) \(shown($0.value))" }.joined()
    }

    private func inFile(_ settings: [(name: String, value: CommandWord)]) -> String {
        let (path, lines) = (file ?? "", settings.map { "\n  # \($0.name) \(shown($0.value))" }.joined())
        if let mount, let source = mount.source {
            let edit = (container.tool + ["edit", source.kind.lowercased(), source.name]).joined(separator: " ")
            let key = mount.key(of: path)
            return language.either(
                "Set this in \(key) of the \(source.kind) \(source.name):",
                "请在 \(source.kind) \(source.name) 的 \(key) 中设置："
            )
                + "\n  \(edit)" + lines
        }
        guard let mount, let hostPath = mount.hostPath else {
            return language.either(
                "Set this where the image or the pod gets its \(path):",
                "请在镜像或 Pod 的 \(path) 的来源处设置："
            ) + lines
        }
        let place = [hostPath, mount.key(of: path)].filter { !$0.isEmpty }.joined(separator: "/")
        return language.either("Set this in \(place) on the Docker host:", "请在 Docker 主机的 \(place) 中设置：") + lines
    }

    private func inArguments(_ settings: [(name: String, value: CommandWord)]) -> String {
        let words = settings.flatMap { name, value -> [String?] in
            if case .text(let text) = value {
                ["--" + name, text]
            } else {
                ["--" + name, variable(for: value).map { "$(\($0))" }]
            }
        }
        guard let workload = container.workload, let list = container.start.argumentList, !words.contains(nil) else {
            return language.either("Set these arguments of each server, in \(owner):", "请在 \(owner) 中为每个服务器设置这些参数：")
                + "\n  # " + settings.map { "--\($0.name) \(shown($0.value))" }.joined(separator: " ")
        }
        // Of two arguments for one setting, the later one counts.
        let path = "/spec/template/spec/containers/\(container.position)/\(list)/-"
        let operations = words.compactMap(\.self).map {
            #"{"op":"add","path":"\#(path)","value":\#($0.debugDescription)}"#
        }
        let command = container.tool + ["patch", workload.kind.lowercased(), workload.name, "--type", "json", "-p"]
        return language.either(
            "Add it to the arguments in the \(owner) and in its manifest; this may restart the pods one by one:",
            "请把它加到 \(owner) 及其清单的参数中；这可能会逐个重启 Pod："
        ) + "\n  "
            + (command + ["[" + operations.joined(separator: ",") + "]"]).map(ShellWord.quoted).joined(separator: " ")
    }
}

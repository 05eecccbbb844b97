import Foundation
import Platform

/// The pods that Kubernetes manifests describe, with their ConfigMaps, Secrets and Services.
package struct Manifests {
    private static let workloadKinds: Set = [
        "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController", "Pod",
    ]

    private let project: Project
    private var workloads: [YAMLValue] = []
    private var index = ManifestIndex()
    /// The files that supplied a ConfigMap or Secret to a pod.
    package private(set) var used: Set<String> = []

    package init(_ project: Project) { self.project = project }

    /// The object that a document is, or the objects of a `List` or an array.
    static func objects(in document: YAMLValue) -> [YAMLValue] {
        guard let kind = document["kind"] else { return document.items.filter { $0["apiVersion"] != nil } }
        guard let name = kind.text, name.hasSuffix("List") else { return [document] }
        // The API server omits the kind of the items, as in a `PodList`.
        let itemKind = YAMLValue(.text(PartialText(String(name.dropLast("List".count)))), at: kind.place)
        return (document["items"]?.items ?? []).map { item in
            guard case .map(let fields) = item.content, item["kind"] == nil else { return item }
            return YAMLValue(.map(fields.merging(["kind": itemKind]) { $1 }), at: item.place)
        }
    }

    /// Adds the objects of a document, or the ConfigMaps that a kustomization generates.
    package mutating func add(_ document: YAMLValue) {
        for object in Self.objects(in: document) {
            if Self.workloadKinds.contains(object["kind"]?.text ?? "") {
                workloads.append(object)
            } else {
                index.add(object)
            }
        }
        // For a kustomization, only ConfigMaps generated from files are supported.
        for generator in document["configMapGenerator"]?.items ?? [] {
            var data: [String: YAMLValue] = [:]
            for entry in generator["files"]?.items.compactMap(\.text) ?? [] {
                let (key, name) = entry.halves(at: "=") ?? (FilePath.name(of: entry), entry)
                let path = FilePath.normalized(FilePath.directory(of: document.place.file) + "/" + name)
                guard let lines = project.lines(path) else { continue }
                project.note(read: PartialText(path))
                let text = lines.map(\.text).joined(separator: "\n")
                data[key] = YAMLValue(.text(text), at: SourcePlace(file: path, line: 1))
            }
            let place = generator.place
            let kind = YAMLValue(.text("ConfigMap"), at: place)
            let fields = ["kind": kind, "metadata": generator, "data": YAMLValue(.map(data), at: place)]
            index.add(YAMLValue(.map(fields), at: place))
        }
    }

    /// The servers of each workload.
    package mutating func starts() -> [[ServerStart]] {
        let project = project
        return workloads.map { workload in
            let kind = workload["kind"]?.text
            let name = workload["metadata"]?["name"]?.text ?? "pod"
            guard let template = kind == "Pod" ? workload : workload["spec"]?["template"] else { return [] }
            let count = workload["spec"]?["replicas"]?.text.flatMap { Int($0) } ?? 1
            let firstOrdinal = workload["spec"]?["ordinals"]?["start"]?.text.flatMap { Int32($0) } ?? 0
            var starts: [ServerStart] = []
            for index in 0..<max(0, count) {
                // The further pods of an application are of no interest.
                if index > 0, starts.isEmpty || !project.admitsReplica(index, of: name, in: workload.place.file) {
                    break
                }
                var pod = Container(
                    name: kind == "Pod" ? name : "\(name)-\(Int(firstOrdinal) + index)",
                    at: workload.place
                )
                pod.workload = name
                pod.isPod = true
                // Only these kinds have predictable pod names.
                let hostname = kind == "StatefulSet" || kind == "Pod" ? PartialText(pod.name) : .unknown
                pod.variables.values["HOSTNAME"] = SourceText(hostname, at: workload.place)
                starts += project.withStepBudget(for: workload.place.file) {
                    self.starts(pod, template: template, of: workload)
                }
            }
            return starts
        }
    }

    private mutating func starts(_ pod: Container, template: YAMLValue, of workload: YAMLValue) -> [ServerStart] {
        guard let spec = template["spec"] else { return [] }
        var pod = pod
        let containers = spec["containers"]?.items ?? []
        let ports = containers.flatMap { $0["ports"]?.items ?? [] }
        let hasHostPort = ports.contains { $0["hostPort"] != nil }
        pod.isSpread =
            spec["affinity"]?["podAntiAffinity"] != nil || spec["topologySpreadConstraints"]?.items.isEmpty == false
            || hasHostPort || spec["hostNetwork"]?.text == "true" || spec["nodeName"] != nil
            || workload["kind"]?.text == "DaemonSet"
        pod.arePortsKnown = spec["hostNetwork"]?.text != "true"
        pod.hasSidecar = containers.count > 1
        addServices(to: &pod, labels: template["metadata"]?["labels"], ports: ports)
        var written: [PartialText: [SourceText]] = [:]
        var volumes: [String: Mount] = [:]
        for claim in workload["spec"]?["volumeClaimTemplates"]?.items ?? [] {
            let name = claim["metadata"]?["name"]?.text ?? ""
            volumes[name] = Mount(target: "", source: "claim \(name)-\(pod.name):")
        }
        for volume in spec["volumes"]?.items ?? [] {
            guard let name = volume["name"]?.text, volumes[name] == nil else { continue }
            volumes[name] = self.volume(volume, own: "volume \(name) of \(pod.name):", written: &written)
        }
        for step in spec["initContainers"]?.items ?? [] {
            let container = container(step, in: pod, volumes: volumes)
            written = project.readCommand(of: container, written: written).files.written
            // Without a command the image's entrypoint runs, which may write anything.
            guard container.entrypoint == nil, container.command == nil else { continue }
            pod.variables.isOpen = true
        }
        return containers.flatMap { project.starts(in: container($0, in: pod, volumes: volumes), written: written) }
    }

    private mutating func addServices(to pod: inout Container, labels: YAMLValue?, ports: [YAMLValue]) {
        if !index.serviceAddresses.isEmpty, pod.arePortsKnown { pod.declaredNames = index.serviceAddresses }
        for service in index.services(selecting: pod.name, labels: labels) {
            guard let name = service["metadata"]?["name"]?.text else { continue }
            pod.aliases.append(PartialText(name))
            guard ["NodePort", "LoadBalancer"].contains(service["spec"]?["type"]?.text ?? "") else { continue }
            for port in service["spec"]?["ports"]?.items ?? [] {
                guard let own = port["port"]?.text else { continue }
                let target = port["targetPort"]?.text ?? own
                let inside = ports.first { $0["name"]?.text == target }?["containerPort"]?.text ?? target
                pod.publish(SourceText("\(port["nodePort"]?.text ?? own):\(inside)", at: port.place))
            }
        }
    }

    private mutating func volume(_ volume: YAMLValue, own: PartialText, written: inout [PartialText: [SourceText]])
        -> Mount
    {
        if let claim = volume["persistentVolumeClaim"]?["claimName"]?.text {
            return Mount(target: "", source: "claim \(claim) of \(FilePath.name(of: volume.place.file)):")
        }
        guard let reference = volume["configMap"] ?? volume["secret"] else {
            // A volume without a type is an emptyDir.
            return Mount(target: "", source: own, isKept: volume["emptyDir"] == nil && volume.entries.count > 1)
        }
        let kind = volume["secret"] == nil ? "ConfigMap" : "Secret"
        guard let data = data(kind, name: reference["name"] ?? reference["secretName"]) else {
            return Mount(target: "", source: own, isOpaque: true, isReadOnly: true)
        }
        let chosen = reference["items"]?.items.map { ($0["key"]?.text ?? "", $0["path"]?.text ?? "") }
        for (key, path) in chosen ?? data.keys.map({ ($0, $0) }) {
            let location: PartialText = "\(own)/\(path)"
            written[location.normalizedPath] = data[key].map(project.lines)
        }
        return Mount(target: "", source: own, isKept: false, isReadOnly: true)
    }

    /// The entries of a ConfigMap or Secret; of several with one name, the one nearest to the file that refers to it.
    private mutating func data(_ kind: String, name: YAMLValue?) -> [String: SourceText]? {
        guard let name else { return nil }
        let found = name.text.map { index.objects(ofKind: kind, named: $0) } ?? []
        guard project.spend(1 + found.count) else { return nil }
        let home = FilePath.parts(name.place.file)
        func nearness(_ object: YAMLValue) -> Int {
            zip(home, FilePath.parts(object.place.file)).prefix { $0 == $1 }.count
        }
        guard let object = found.max(by: { nearness($0) < nearness($1) }) else { return nil }
        used.insert(object.place.file)
        var data: [String: SourceText] = [:]
        for (key, value) in object["data"]?.entries ?? [] {
            data[key] = value.source
            guard kind == "Secret" else { continue }
            let bytes = Data(base64Encoded: value.text ?? "", options: .ignoreUnknownCharacters)
            data[key]?.text =
                bytes.flatMap { String(validating: $0, as: UTF8.self) }.map { PartialText($0) } ?? .unknown
        }
        for (key, value) in object["stringData"]?.entries ?? [] { data[key] = value.source }
        return data
    }

    private mutating func container(_ spec: YAMLValue, in pod: Container, volumes: [String: Mount]) -> Container {
        var container = pod
        container.image = ContainerImage(spec["image"]?.partialText ?? "")
        container.directory = spec["workingDir"]?.partialText
        container.declaredPorts = (spec["ports"]?.items ?? []).compactMap {
            $0["containerPort"]?.text.flatMap { Int($0) }
        }
        if let size = spec["resources"]?["limits"]?["memory"]?.source { container.limitMemory(to: size) }
        for source in spec["envFrom"]?.items ?? [] {
            let found =
                data("ConfigMap", name: source["configMapRef"]?["name"])
                ?? data("Secret", name: source["secretRef"]?["name"])
            container.variables.add(Variables(values: found ?? [:], isOpen: found == nil))
        }
        for entry in spec["env"]?.items ?? [] {
            guard let name = entry["name"]?.text else { continue }
            let text =
                entry["valueFrom"].map { value($0, pod: pod) }
                ?? Self.expand(entry["value"]?.text ?? "", container: container)
            container.variables.values[name] = SourceText(text, at: entry.place)
        }
        func arguments(_ list: YAMLValue) -> [SourceText] {
            list.items.compactMap { item in
                item.text.map { SourceText(Self.expand($0, container: container), at: item.place) }
            }
        }
        let entrypoint = spec["command"].map(arguments)
        let command = spec["args"].map(arguments)
        container.entrypoint = entrypoint
        container.command = command
        container.undefinedVariables = Self.undefinedVariables(in: spec, container: container)
        for entry in spec["volumeMounts"]?.items ?? [] {
            guard let target = entry["mountPath"]?.text, let volume = volumes[entry["name"]?.text ?? ""] else {
                continue
            }
            let part = Self.expand((entry["subPath"] ?? entry["subPathExpr"])?.text ?? "", container: container)
            let source: PartialText = "\(volume.source)/\(part.known ?? pod.name)"
            container.mounts.append(
                Mount(
                    target: PartialText(target).normalizedPath,
                    source: source.normalizedPath,
                    isKept: volume.isKept,
                    isOpaque: volume.isOpaque,
                    isReadOnly: volume.isReadOnly || entry["readOnly"]?.text == "true"
                )
            )
        }
        return container
    }

    private mutating func value(_ source: YAMLValue, pod: Container) -> PartialText {
        if source["fieldRef"]?["fieldPath"]?.text == "metadata.name" { return pod.variables["HOSTNAME"] ?? .unknown }
        for (kind, key) in [("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")] {
            guard let reference = source[key] else { continue }
            return data(kind, name: reference["name"])?[reference["key"]?.text ?? ""]?.text ?? .unknown
        }
        return .unknown
    }

    /// References that Kubernetes passes to the server as they are written.
    ///
    /// Only those at the start of an argument count: anything else may be part of a password.
    private static func undefinedVariables(in spec: YAMLValue, container: Container) -> [String: SourcePlace] {
        let arguments = ["command", "args"].flatMap { spec[$0]?.items ?? [] }.compactMap(\.source)
        guard let executable = arguments.first?.text.known, !container.variables.isOpen,
            executable.hasPrefix("-") || executable.hasSuffix(".conf")
                || ScriptReader.servers.contains(FilePath.name(of: executable))
        else { return [:] }
        var found: [String: SourcePlace] = [:]
        for word in arguments where word.text.hasPrefix("$(") {
            guard let name = String(word.text.knownPrefix.dropFirst(2)).halves(at: ")")?.head, !name.isEmpty,
                name.allSatisfy({ $0.isUppercase || $0.isNumber || $0 == "_" }), container.variables[name] == nil
            else { continue }
            // Kubernetes defines such variables for each Service of the namespace.
            if !name.contains("_SERVICE_"), !name.contains("_PORT_") { found[name] = word.place }
        }
        return found
    }

    /// Replaces `$(NAME)` where that variable is set; the rest is left to the shell.
    private static func expand(_ text: String, container: Container) -> PartialText {
        guard text.mentions("$(") else { return PartialText(text) }
        let parts = text.components(separatedBy: "$(")
        var result = PartialText(parts[0])
        for part in parts.dropFirst() {
            guard result.byteCount < 1 << 18 else { return .unknown }
            let (name, rest) = part.halves(at: ")") ?? ("", "")
            let isVariable = !name.isEmpty && name.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
            let value = container.variables[name] ?? (isVariable ? .unknown : nil)
            result += value.map { "\($0)\(rest)" } ?? "$(\(part)"
        }
        return result
    }
}

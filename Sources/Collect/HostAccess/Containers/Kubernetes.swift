import ClusterModel
import Foundation
import Platform

/// Lists the servers of one namespace with the operator's `kubectl` command.
struct Kubernetes: Sendable {
    /// kubectl with the options for context and namespace.
    let tool: [String]
    let selector: String?

    /// Only pods are required: kubectl lists the kinds that the user may see, and reports errors for the others.
    private static let kinds = "pods,services,statefulsets,deployments,persistentvolumeclaims"
    /// A busy namespace has so many events that listing them can take minutes.
    private static let eventTimeout: Duration = .seconds(5)

    func list() async throws(ContainerError) -> ContainerList {
        async let eventList = events()
        let result = try await ContainerTool.run(tool + ["get", Self.kinds, "-o", "json"])
        let objects =
            result.output.isEmpty
            ? [] : try ContainerTool.decode(KubernetesObject.List.self, bytes: result.output, from: "kubectl").items
        let errors = result.errors.split(whereSeparator: \.isNewline).filter { $0.hasPrefix("Error") }
        if result.status != 0, !objects.contains(where: { $0.kind == "Pod" }) {
            guard let line = errors.first else { throw ContainerTool.error("kubectl", result: result) }
            throw ContainerError(ContainerTool.failureMessage(of: "kubectl", errors: String(line)))
        }
        let (events, eventGap) = await eventList
        var list = ContainerList(containers: containers(in: objects + events))
        if errors.isEmpty || objects.contains(where: { $0.kind == "Service" }) {
            list.services = Self.services(in: objects)
        }
        for pod in objects where pod.status?.phase == "Running" && pod.spec?.hostNetwork != true {
            if let address = pod.status?.podIP { list.hostNames[address] = pod.metadata.name }
        }
        let denied = errors.compactMap { $0.firstMatch(of: /cannot list resource "(\w+)"/)?.1 }
        list.gaps =
            denied.count < errors.count
            ? errors.map { ContainerTool.failureMessage(of: "kubectl", errors: String($0)) }
            : denied.isEmpty
                ? [] : ["skipped resources that your Kubernetes user may not list: \(denied.joined(separator: ", "))."]
        list.gaps += [eventGap].compactMap(\.self)
        if let selector {
            let names = try await ContainerTool.output(of: tool + ["get", "pods", "-l", selector, "-o", "name"])
            let lines = String(decoding: names, as: UTF8.self).split(whereSeparator: \.isNewline)
            list.selected = Set(lines.map { String($0.trimmingPrefix("pod/")) })
        }
        return list
    }

    /// The events of pods, or why they are missing.
    private func events() async -> (objects: [KubernetesObject], gap: String?) {
        let command = tool + ["get", "events", "--field-selector", "involvedObject.kind=Pod", "-o", "json"]
        do throws(ContainerError) {
            let output = try await ContainerTool.output(of: command, timeout: Self.eventTimeout)
            return (try ContainerTool.decode(KubernetesObject.List.self, bytes: output, from: "kubectl").items, nil)
        } catch {
            return ([], "skipped the events of the pods: \(error)")
        }
    }

    private static func services(in objects: [KubernetesObject]) -> [KubernetesService] {
        let pods = objects.filter { $0.kind == "Pod" }
        return objects.filter { $0.kind == "Service" }.compactMap { KubernetesService($0, pods: pods) }
    }

    func containers(in objects: [KubernetesObject]) -> [ServerContainer] {
        let kinds = Dictionary(grouping: objects) { $0.kind ?? "" }
        let pods = kinds["Pod"] ?? []
        let events = Dictionary(grouping: kinds["Event"] ?? []) { $0.involvedObject?.uid ?? "" }
        let services = Self.services(in: objects)
        var headless: [String: [String]] = [:]
        for service in kinds["Service"] ?? [] where service.spec?.clusterIP == "None" {
            let selected = pods.filter(service.selects)
            if selected.count == 1 { headless[selected[0].metadata.name, default: []].append(service.metadata.name) }
        }
        return pods.filter { $0.metadata.ownerReferences?.first?.kind != "Job" }.flatMap { pod in
            let servers = (pod.spec?.containers ?? []).enumerated().compactMap { position, spec -> ServerContainer? in
                let start = Self.start(of: spec, volumes: pod.spec?.volumes ?? [])
                guard start.isServer(image: spec.image ?? "", name: spec.name),
                    !start.isKeepAliveCommand || spec.ports != nil
                else { return nil }
                var container = ServerContainer(
                    platform: .kubernetes,
                    name: pod.metadata.name,
                    namespace: pod.metadata.namespace ?? "default",
                    tool: tool,
                    container: spec.name,
                    position: position,
                    start: start
                )
                container.isSentinel = start.isSentinel(names: [spec.name, spec.image ?? ""])
                container.port = start.port(
                    declared: spec.ports?.map(\.containerPort) ?? [],
                    isSentinel: container.isSentinel
                )
                container.declaresServer =
                    start.namesServer || start.settingNames != nil || start.command.isEmpty || spec.ports != nil
                    || pod.metadata.ownerReferences?.first?.kind == "StatefulSet" && position == 0
                container.initializers = (pod.spec?.initContainers ?? []).map {
                    Self.start(of: $0, volumes: pod.spec?.volumes ?? [])
                }
                container.podStart = ContainerTool.date(pod.status?.startTime)
                container.host = pod.spec?.nodeName
                container.memoryLimit = spec.resources?.limits?["memory"].flatMap(ResourceQuantity.value).map {
                    Int($0)
                }
                container.cpuLimit = spec.resources?.limits?["cpu"].flatMap(ResourceQuantity.value).map {
                    Int(($0 * 100).rounded())
                }
                container.services = services.filter { $0.pods == [pod.metadata.name] }
                let hostname = pod.spec?.hostname ?? pod.metadata.name
                let names =
                    headless[pod.metadata.name, default: []]
                    + [pod.spec?.subdomain].compactMap(\.self).map { "\(hostname).\($0)" }
                container.names = [hostname] + names + names.map { "\($0).\(container.namespace)" }
                Self.addWorkload(of: pod, kinds: kinds, to: &container)
                Self.addStatus(pod.status, to: &container)
                if pod.metadata.deletionTimestamp != nil {
                    // The status of a pod on a lost host stays as it was.
                    container.waitingReason = "Terminating"
                    container.waitingDetail = "the pod is being deleted"
                    container.isReady = false
                }
                container.instance = "\(pod.metadata.uid ?? "") \(container.restarts)"
                Self.addEvents(events[pod.metadata.uid ?? "none"] ?? [], to: &container)
                return container
            }
            // Only one container of a pod can have a port; a sidecar may have the server's image.
            return servers.filter { server in
                let rivals = servers.filter { $0.port == server.port }
                return server.position == (rivals.first(where: \.declaresServer) ?? rivals[0]).position
            }
        }
    }

    /// The content of a ConfigMap or a Secret.
    struct Entries {
        let values: [String: Secret]
        /// When its data was last written.
        let changed: Date?
    }

    func entries(of source: ContainerStart.Source) async throws(ContainerError) -> Entries {
        /// The API server notes when each client last changed a field, and which fields that client has written.
        struct Write: Decodable {
            struct Field: Decodable {}
            let time: String?
            let fieldsV1: [String: Field]?
        }
        struct Object: Decodable {
            struct Metadata: Decodable { let managedFields: [Write]? }
            let metadata: Metadata?
            let data: [String: String]?
        }
        let arguments = ["get", "\(source.kind)/\(source.name)", "-o", "json", "--show-managed-fields"]
        let output = try await ContainerTool.output(of: tool + arguments)
        let object = try ContainerTool.decode(Object.self, bytes: output, from: "kubectl")
        let writes = (object.metadata?.managedFields ?? []).filter {
            ($0.fieldsV1?["f:data"] ?? $0.fieldsV1?["f:stringData"]) != nil
        }
        let values = object.data?.compactMapValues { text in
            source.isSecret
                ? Data(base64Encoded: text).map { Secret(String(decoding: $0, as: UTF8.self)) } : Secret(text)
        }
        return Entries(values: values ?? [:], changed: writes.compactMap { ContainerTool.date($0.time) }.max())
    }

    private static func start(of spec: KubernetesObject.Container, volumes: [KubernetesObject.Volume])
        -> ContainerStart
    {
        func source(_ kind: String, name: String?) -> ContainerStart.Source? {
            name.map { .init(kind: kind, name: $0) }
        }
        var start = ContainerStart(command: ((spec.command ?? []) + (spec.args ?? [])).map { Secret($0) })
        start.argumentList = spec.args != nil ? "args" : spec.command != nil ? "command" : nil
        for variable in spec.env ?? [] {
            let secret = variable.valueFrom?.secretKeyRef
            let map = variable.valueFrom?.configMapKeyRef
            if let source = source("Secret", name: secret?.name) ?? source("ConfigMap", name: map?.name),
                let key = (secret ?? map)?.key
            {
                start.variables[variable.name] = .entry(source, key: key)
            } else if let value = variable.value {
                start.variables[variable.name] = .text(Secret(value))
            }
        }
        start.variableSources = (spec.envFrom ?? []).compactMap {
            source("Secret", name: $0.secretRef?.name) ?? source("ConfigMap", name: $0.configMapRef?.name)
        }
        start.mounts = (spec.volumeMounts ?? []).map { entry in
            let volume = volumes.first { $0.name == entry.name }
            var mount = ContainerStart.Mount(
                target: entry.mountPath.hasSuffix("/") ? String(entry.mountPath.dropLast()) : entry.mountPath
            )
            mount.volume = entry.name
            mount.claim = volume?.persistentVolumeClaim?.claimName
            mount.isLasting = (volume?.persistentVolumeClaim ?? volume?.hostPath) != nil && entry.readOnly != true
            mount.source =
                source("Secret", name: volume?.secret?.secretName) ?? source("ConfigMap", name: volume?.configMap?.name)
            for item in (volume?.secret ?? volume?.configMap)?.items ?? [] { mount.keys[item.path] = item.key }
            if let file = entry.subPath, mount.source != nil { mount.keys = ["": mount.keys[file] ?? file] }
            return mount
        }
        return start
    }

    private static func addWorkload(
        of pod: KubernetesObject,
        kinds: [String: [KubernetesObject]],
        to container: inout ServerContainer
    ) {
        let labels = pod.metadata.labels ?? [:]
        container.labels = labels
        guard let owner = pod.metadata.ownerReferences?.first, var kind = owner.kind, var name = owner.name else {
            container.manager = manager(namedIn: pod.metadata)
            return
        }
        if kind == "ReplicaSet", let hash = labels["pod-template-hash"], name.hasSuffix("-" + hash) {
            kind = "Deployment"
            name = String(name.dropLast(hash.count + 1))
        }
        var workload = ServerContainer.Workload(kind: kind, name: name)
        let object = kinds[kind]?.first { $0.metadata.name == name }
        let isBuiltIn = ["StatefulSet", "Deployment", "ReplicaSet", "DaemonSet"].contains(kind)
        if let resource = isBuiltIn ? object?.metadata.ownerReferences?.first : owner {
            container.manager = "\(resource.kind ?? "") \(resource.name ?? "")"
        } else {
            container.manager = object.flatMap { manager(namedIn: $0.metadata) } ?? manager(namedIn: pod.metadata)
        }
        workload.wanted = object?.spec?.replicas
        workload.ready = object.map { $0.status?.readyReplicas ?? 0 }
        if kind == "StatefulSet", let wanted = workload.wanted, let claims = kinds["PersistentVolumeClaim"] {
            // A claim is named TEMPLATE-STATEFULSET-ORDINAL, and outlives its pod.
            let ordinals = claims.compactMap { claim in
                claim.metadata.name.ranges(of: "-\(name)-").last.flatMap { Int(claim.metadata.name[$0.upperBound...]) }
            }
            let first = object?.spec?.ordinals?.start ?? 0
            workload.spareClaims = Set(ordinals.filter { $0 < first || $0 >= first.plus(wanted) }).count
        }
        container.workload = workload
    }

    /// The Helm release or the tool that an object's annotations and labels name.
    ///
    /// Sources: "Recommended Labels" of Kubernetes, and "Labels and Annotations" of Helm. Older charts use `heritage`.
    private static func manager(namedIn metadata: KubernetesObject.Metadata) -> String? {
        if let release = metadata.annotations?["meta.helm.sh/release-name"] { return "Helm release \(release)" }
        let labels = metadata.labels ?? [:]
        let tool = labels["app.kubernetes.io/managed-by"] ?? labels["heritage"]
        guard tool.map({ $0.lowercased() == "helm" }) ?? (labels["helm.sh/chart"] != nil) else { return tool }
        return (labels["app.kubernetes.io/instance"] ?? labels["release"]).map { "Helm release \($0)" } ?? "Helm"
    }

    private static func addStatus(_ pod: KubernetesObject.Status?, to container: inout ServerContainer) {
        let status = pod?.containerStatuses?.first { $0.name == container.container }
        let isOver = ["Failed", "Succeeded"].contains(pod?.phase)
        // The address of a terminated pod may be reassigned.
        container.addresses = isOver ? [] : pod?.podIPs?.map(\.ip) ?? [pod?.podIP].compactMap(\.self)
        container.state = isOver ? .exited : status?.state?.running != nil ? .running : .waiting
        container.isReady = status?.ready
        container.restarts = status?.restartCount ?? 0
        if let end = status?.state?.terminated ?? status?.lastState?.terminated {
            container.exit = .init(reason: end.reason, code: end.exitCode, time: ContainerTool.date(end.finishedAt))
        }
        guard container.state != .running else { return }
        let unscheduled = pod?.conditions?.first { $0.type == "PodScheduled" && $0.status == "False" }
        let waiting = status?.state?.waiting
        container.waitingReason = pod?.reason ?? unscheduled?.reason ?? waiting?.reason
        container.waitingDetail = pod?.message ?? unscheduled?.message ?? waiting?.message
        if let step = pod?.initContainerStatuses?.first(where: { $0.ready != true && $0.state?.running == nil }) {
            let code = (step.state?.terminated ?? step.lastState?.terminated)?.exitCode
            container.waitingReason = "Init:" + (code == nil ? step.state?.waiting?.reason ?? "Waiting" : "Error")
            container.waitingDetail =
                "the init container \(step.name) " + (code.map { "exited with code \($0)" } ?? "has not run")
        }
    }

    private static func addEvents(_ all: [KubernetesObject], to container: inout ServerContainer) {
        func time(_ event: KubernetesObject) -> String { event.lastTimestamp ?? event.eventTime ?? "" }
        let part = "{\(container.container)}"
        let events = all.filter { $0.involvedObject?.fieldPath?.hasSuffix(part) != false }.sorted {
            time($0) < time($1)
        }
        // A volume that can't be mounted shows only in events.
        if container.state == .waiting, container.waitingDetail == nil, container.exit == nil,
            let warning = events.last(where: { $0.type == "Warning" && $0.reason != "FailedScheduling" })
        {
            container.waitingReason = warning.reason
            container.waitingDetail = warning.message
        }
        let kills = events.filter { $0.reason == "Killing" && $0.message?.contains(" probe") == true }
        let fatal = kills.last?.message?.firstMatch(of: /failed (\w+) probe/).map { String($0.1) }
        let failure = events.last {
            $0.reason == "Unhealthy" && $0.message?.lowercased().hasPrefix(fatal ?? "") == true
        }
        guard let failure, let match = failure.message?.wholeMatch(of: /(?s)(\w+) probe \w+[^:]*: ?(.*)/) else {
            return
        }
        container.probe = .init(
            kind: match.1.lowercased(),
            output: String(match.2),
            time: ContainerTool.date(time(failure)),
            kills: kills.reduce(0) { $0.plus($1.count ?? 1) }
        )
    }
}

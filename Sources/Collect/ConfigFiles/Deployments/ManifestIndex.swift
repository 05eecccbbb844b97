/// Finds the ConfigMaps, Secrets and Services of manifests without reading all objects for each pod.
struct ManifestIndex {
    private struct Name: Hashable {
        let kind: String
        let name: String
    }

    private struct Label: Hashable {
        let key: String
        let value: String?
    }

    private static let podNameLabel = "statefulset.kubernetes.io/pod-name"

    /// The names and cluster IPs of all Services.
    private(set) var serviceAddresses: Set<PartialText> = []
    private var objects: [Name: [YAMLValue]] = [:]
    private var services: [(selector: [Label], service: YAMLValue)] = []
    /// The positions in `services`, by one label of each selector.
    private var selecting: [Label: [Int]] = [:]

    mutating func add(_ object: YAMLValue) {
        guard let kind = object["kind"]?.text else { return }
        let name = object["metadata"]?["name"]
        if let name = name?.text { objects[Name(kind: kind, name: name), default: []].append(object) }
        guard kind == "Service" else { return }
        serviceAddresses.formUnion([name, object["spec"]?["clusterIP"]].compactMap { $0?.partialText })
        let selector = (object["spec"]?["selector"]?.entries ?? []).map { Label(key: $0.key, value: $0.value.text) }
        // Many Services share a label such as `tier`, and the rarest one leaves the fewest to compare.
        guard let rarest = selector.min(by: { selecting[$0]?.count ?? 0 < selecting[$1]?.count ?? 0 }) else { return }
        selecting[rarest, default: []].append(services.count)
        services.append((selector, object))
    }

    func objects(ofKind kind: String, named name: String) -> [YAMLValue] { objects[Name(kind: kind, name: name)] ?? [] }

    /// The Services that select a pod, in the order of the files.
    func services(selecting pod: String, labels: YAMLValue?) -> [YAMLValue] {
        let written = (labels?.entries ?? []).map { Label(key: $0.key, value: $0.value.text) }
        let own = Set(written + [Label(key: Self.podNameLabel, value: pod)])
        return own.flatMap { selecting[$0] ?? [] }.sorted().map { services[$0] }
            .filter { own.isSuperset(of: $0.selector) }.map(\.service)
    }
}

import ClusterModel
import Platform

/// A password or a file that a container is given; it stays in memory.
struct ContainerValue: Sendable {
    var text: Secret
    /// Where it is from, such as "the Secret redis, key password".
    let origin: String
    /// Set if it was read from a Secret.
    var stored: StoredPassword.Place?
}

/// Reads the variables and files of containers: from their Secrets and ConfigMaps, or else in the running container.
///
/// Each Secret is fetched once in the life of an instance.
actor ContainerSecrets {
    private let kubernetes: Kubernetes?
    private var reads: [ContainerStart.Source: Task<Result<Kubernetes.Entries, ContainerError>, Never>] = [:]

    init(_ kubernetes: Kubernetes?) { self.kubernetes = kubernetes }

    /// The value that a variable would have in a new container; nil if it is not defined.
    func variable(_ name: String, of start: ContainerStart) async throws(ContainerError) -> ContainerValue? {
        switch start.variables[name] {
        case .text(let value): return ContainerValue(text: value, origin: "the container's variable \(name)")
        case .entry(let source, let key): return try await entry(key, of: source)
        case nil:
            for source in start.variableSources.reversed() {
                if let found = try await entries(of: source)[name] { return found }
            }
            return nil
        }
    }

    /// The value that a variable had when the container started; nil without cat or the permission to exec.
    func runningVariable(_ name: String, in container: ServerContainer) async -> ContainerValue? {
        let origin = "the container's variable \(name)"
        let all = await output(of: ["cat", "/proc/self/environ"], in: container, origin: origin)
        let entry = all?.text.reveal().split(separator: "\0").first { $0.hasPrefix(name + "=") }
        return entry.map { ContainerValue(text: Secret(String($0.dropFirst(name.count + 1))), origin: origin) }
    }

    /// A file of a container; nil if it is on no Secret or ConfigMap and can't be read in the container.
    func file(_ path: String, in container: ServerContainer) async throws(ContainerError) -> ContainerValue? {
        var failure: ContainerError?
        if let mount = container.start.mount(of: path), let source = mount.source {
            do {
                return try await entry(mount.key(of: path), of: source)
            } catch {
                failure = error
            }
        }
        if let found = await output(of: ["cat", path], in: container, origin: "the container's file \(path)") {
            return found
        }
        if let failure { throw failure }
        return nil
    }

    /// All entries of a Secret or a ConfigMap, by key.
    ///
    /// - Throws: an error that continues "It is probably in".
    func entries(of source: ContainerStart.Source, for key: String? = nil) async throws(ContainerError)
        -> [String: ContainerValue]
    {
        guard let kubernetes else { return [:] }
        let read =
            reads[source]
            ?? Task {
                do throws(ContainerError) {
                    return .success(try await kubernetes.entries(of: source))
                } catch {
                    return .failure(error)
                }
            }
        reads[source] = read
        let name = "the \(source.kind) \(source.name)"
        switch await read.value {
        case .failure(let error): throw ContainerError("\(name)\(key.map { ", key \($0)" } ?? ""), but \(error)")
        case .success(let entries):
            return entries.values.reduce(into: [:]) { values, entry in
                values[entry.key] = ContainerValue(
                    text: entry.value,
                    origin: "\(name), key \(entry.key)",
                    stored: source.isSecret ? .init(secret: source.name, key: entry.key, changed: entries.changed) : nil
                )
            }
        }
    }

    private func entry(_ key: String, of source: ContainerStart.Source) async throws(ContainerError) -> ContainerValue?
    {
        try await entries(of: source, for: key)[key]
    }

    private func output(of command: [String], in container: ServerContainer, origin: String) async -> ContainerValue? {
        // The image may lack the tool, or exec may be forbidden; this later shows up as an authentication failure.
        guard container.state == .running,
            let bytes = try? await ContainerTool.output(of: container.execCommand() + command), !bytes.isEmpty
        else { return nil }
        return ContainerValue(text: Secret(String(decoding: bytes, as: UTF8.self)), origin: origin)
    }
}

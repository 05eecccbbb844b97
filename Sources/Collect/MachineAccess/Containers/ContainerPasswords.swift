import ClusterModel
import Foundation

/// Finds a server's password in its container's arguments, variables, config file or Secrets.
actor ContainerPasswords {
    struct FoundPassword: Sendable {
        let password: Secret
        /// Where it is from, such as "the Secret redis, key password".
        let origin: String
    }

    /// The variables of Bitnami's images and of most charts.
    private static let usualVariables = ["REDIS_PASSWORD", "VALKEY_PASSWORD", "REDISCLI_AUTH", "AUTH"]

    private let kubernetes: Kubernetes?
    private var sources: [ContainerStart.Source: Result<[String: Secret], ContainerError>] = [:]

    init(_ kubernetes: Kubernetes?) { self.kubernetes = kubernetes }

    /// Nil if no password is configured; throws if a Secret or ConfigMap that may hold one can't be read.
    func find(_ container: ServerContainer) async throws(ContainerError) -> FoundPassword? {
        let start = container.start
        if let name = start.variable(of: "requirepass") { return try await variable(name, in: container) }
        if let text = start.literal(of: "requirepass") {
            return FoundPassword(password: Secret(text), origin: "its arguments")
        }
        if let path = start.configFile, let file = try await file(path, in: container),
            let line = file.password.reveal().split(whereSeparator: \.isNewline).last(where: {
                $0.lowercased().hasPrefix("requirepass ")
            }),
            let arguments = ArgumentSplitter.arguments(in: String(line)), arguments.count == 2
        {
            return FoundPassword(password: Secret(arguments[1]), origin: file.origin)
        }
        // A server that is started directly reads no variable.
        guard start.settingNames == nil else { return nil }
        for name in (container.isSentinel ? ["REDIS_SENTINEL_PASSWORD", "VALKEY_SENTINEL_PASSWORD"] : [])
            + Self.usualVariables
        {
            if case .text(let path) = start.variables[name + "_FILE"],
                let found = try await file(path.reveal(), in: container)
            {
                return FoundPassword(
                    password: Secret(found.password.reveal().trimmingCharacters(in: .newlines)),
                    origin: found.origin
                )
            }
            if let found = try await variable(name, in: container) { return found }
        }
        return nil
    }

    private func variable(_ name: String, in container: ServerContainer) async throws(ContainerError) -> FoundPassword?
    {
        switch container.start.variables[name] {
        case .text(let value): return FoundPassword(password: value, origin: "its variable \(name)")
        case .entry(let source, let key): return try await entry(key, of: source)
        case nil:
            for source in container.start.variableSources.reversed() {
                if let found = try await entry(name, of: source) { return found }
            }
            return nil
        }
    }

    private func file(_ path: String, in container: ServerContainer) async throws(ContainerError) -> FoundPassword? {
        if let mount = container.start.mount(of: path), let source = mount.source {
            return try await entry(mount.key(of: path), of: source)
        }
        guard container.state == .running else { return nil }
        // The image may lack cat, or exec may be forbidden; a required password then shows up as a failed login.
        guard let bytes = try? await ContainerTool.output(of: container.execCommand() + ["cat", path]) else {
            return nil
        }
        return FoundPassword(password: Secret(String(decoding: bytes, as: UTF8.self)), origin: "its file \(path)")
    }

    private func entry(_ key: String, of source: ContainerStart.Source) async throws(ContainerError) -> FoundPassword? {
        let origin = "the \(source.kind) \(source.name), key \(key)"
        if sources[source] == nil {
            do {
                sources[source] = .success(try await kubernetes?.entries(of: source) ?? [:])
            } catch {
                sources[source] = .failure(
                    ContainerError("a password may be in \(origin): \(error) Or set REDISCLI_AUTH.")
                )
            }
        }
        return try sources[source]?.get()[key].map { FoundPassword(password: $0, origin: origin) }
    }
}

import ClusterModel

/// A protection that a change gives up; the operator may ask for that, but a repair never assumes it.
package enum Relaxation: Sendable {
    case removesLimit, overcommitsMemory, disablesPersistence, grantsAccess

    /// What a new value of a setting gives up; nil if the value keeps all protections.
    ///
    /// - Parameters:
    ///   - name: the canonical name.
    ///   - old: nil if the previous value is unknown.
    package init?(ofSetting name: String, from old: String?, to new: String) {
        guard old != new else { return nil }
        switch (name, new.lowercased()) {
        case ("appendonly", "no"), ("save", ""):
            self = .disablesPersistence
        case ("requirepass", ""), ("protected-mode", "no"), ("acl-pubsub-default", "allchannels"),
            ("tls-auth-clients", "no"), ("tls-auth-clients", "optional"):
            self = .grantsAccess
        case ("maxmemory", _), ("maxmemory-clients", _), ("cluster-link-sendbuf-limit", _):
            guard Self.isZero(new), old.map(Self.isZero) != true else { return nil }
            self = .removesLimit
        case ("client-output-buffer-limit", _):
            let unlimitedBefore = old.map(Self.unlimitedClasses) ?? []
            guard !Self.unlimitedClasses(in: new).isSubset(of: unlimitedBefore) else { return nil }
            self = .removesLimit
        default: return nil
        }
    }

    /// Whether a size is zero in any unit, such as `0mb` or `0%`.
    private static func isZero(_ size: String) -> Bool { Int(size.prefix(while: \.isNumber)) == 0 }

    /// The classes of clients without a hard limit, in a value such as `normal 0 0 0 slave 268435456 67108864 60`.
    private static func unlimitedClasses(in limits: String) -> Set<OutputBufferLimit.ClientClass> {
        Set(OutputBufferLimit.list(in: limits).filter { $0.hardBytes == 0 }.map(\.clientClass))
    }
}

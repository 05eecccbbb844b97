/// The setting with which a cluster node refuses to start unless its cluster bus uses TLS.
package enum ClusterBusProtection {
    package static let setting = "cluster-bus-port-protected-mode"
    /// The config line that permits a cluster bus without TLS.
    package static let waiver = setting + " no"

    /// Each release line since Redis 8.2 has got the setting in a patch release.
    package static func exists(in version: ServerVersion) -> Bool {
        let releases = [80_210..<80_400, 80_407..<80_600, 80_607..<80_800, 80_803..<81_000, 81_002..<Int.max]
        return version.flavour == .redis && releases.contains { $0.contains(version.number) }
    }

    package static func isOnByDefault(in version: ServerVersion) -> Bool {
        version.flavour == .redis && version.number >= 81_200
    }

    /// Whether a cluster node with these settings would exit at its start.
    ///
    /// - Parameter value: returns the value of a setting; nil stands for the default.
    package static func preventsStart(of version: ServerVersion, value: (String) -> String?) -> Bool {
        let isOn = value(setting).map { $0.lowercased() == "yes" } ?? isOnByDefault(in: version)
        return isOn && value("tls-cluster")?.lowercased() != "yes"
    }
}

import ClusterModel

/// The server details that can be inferred from an image name.
package struct ContainerImage: Sendable {
    package enum Family {
        case official, bitnami, stack
        /// Named after Redis or Valkey, with an entrypoint that is not known.
        case custom
        case other
    }

    /// Without registry and tag.
    let name: PartialText
    package let family: Family
    package let executable: ServerRelease?
    /// For a tag that names no release, a version that the server has at least, as a number such as 60200.
    package let oldestVersion: Int?

    init(_ text: PartialText) {
        var parts = text.split { $0.prefix { $0 != "@" }.lowercased().split(separator: "/") }
        let last = parts.popLast() ?? ""
        let (name, tag) = last.halves(at: ":") ?? (last, "")
        let owner = parts.last ?? ""
        self.name = name
        let flavour = Flavour.allCases.first { name.mentions($0.rawValue) }
        let tools = ["export", "insight", "commander", "proxy", "operator", "-ui", "-cli", "admin", "trib", "manager"]
        let isRegistry = owner.mentions(".") || owner.mentions(":") || !owner.isKnown
        if flavour == nil || tools.contains(where: name.mentions) {
            family = .other
        } else if owner.hasPrefix("bitnami") {
            family = .bitnami
        } else if name.hasPrefix("redis-stack") {
            family = .stack
        } else if name.known == flavour?.rawValue, isRegistry || ["", "library", "valkey", "arm64v8"].contains(owner) {
            family = .official
        } else {
            family = .custom
        }
        let version = tag.knownPrefix.prefix { $0.isNumber || $0 == "." }
        oldestVersion =
            switch family {
            // An image without a version is the latest.
            case .official, .bitnami: tag.isKnown && version.isEmpty ? 70_000 : nil
            // The first Redis Stack contained Redis 6.2.
            case .stack: 60_200
            case .custom, .other: nil
            }
        executable =
            [.official, .bitnami].contains(family)
            ? flavour.flatMap { ServerRelease("\($0.rawValue)-\(version)") } : nil
    }
}

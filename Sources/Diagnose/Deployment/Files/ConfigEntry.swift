import ClusterModel

/// An entry of a config file or an ACL file.
///
/// Plans and journals store its description: `maxmemory`, `user app` or `user app password`.
package enum ConfigEntry: Sendable, Hashable {
    /// A setting, by its canonical name.
    case setting(String)
    /// An aspect of an ACL user, as in `acl_difference.aspect`; without an aspect, the existence of the user.
    case user(String, aspect: String? = nil)

    /// The setting that makes a server start as a replica.
    package static let role = setting("replicaof")

    package var settingName: String? { if case .setting(let name) = self { name } else { nil } }
    package var userName: String? { if case .user(let name, _) = self { name } else { nil } }
    package var isUser: Bool { userName != nil }

    /// The entry for the complete line of the file, which has all aspects of a user.
    package var line: ConfigEntry { userName.map { .user($0) } ?? self }
}

extension ConfigEntry: LosslessStringConvertible, Comparable {
    package init(_ description: String) {
        // The name of an ACL user can't contain a space.
        let words = description.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
        if words.count > 1, words[0] == "user" {
            self = .user(words[1], aspect: words.dropFirst(2).first)
        } else {
            self = .setting(description)
        }
    }

    package var description: String {
        switch self {
        case .setting(let name): name
        case .user(let name, nil): "user \(name)"
        case .user(let name, let aspect?): "user \(name) \(aspect)"
        }
    }

    package static func < (left: Self, right: Self) -> Bool { left.description < right.description }
}

extension ConfigEntry: Codable {
    package init(from decoder: any Decoder) throws {
        self.init(try String(from: decoder))
    }

    package func encode(to encoder: any Encoder) throws {
        try description.encode(to: encoder)
    }
}

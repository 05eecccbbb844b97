package import ClusterModel
import Facts

/// How access to keys changes if another running server gets them; the gate asks this before planned work.
extension Deployment {
    /// Why a server would turn away some clients that another server serves.
    package enum Lockout: Sendable, Hashable {
        /// The ACL user is missing, or has other passwords or fewer permissions.
        case user(String)
        /// The value of this setting.
        case setting(String)
    }

    /// Whether all ACL users of the server were listed.
    package func knowsUsers(of node: NodeName) -> Bool { known(node)?.credentials.access.hasAllUsers == true }

    /// Why `new` would turn away clients of `old`; empty if nothing shows that it would.
    package func lockouts(after old: NodeName, by new: NodeName) -> [Lockout] {
        guard let old = known(old), let new = known(new) else { return [] }
        return admission(after: old, by: new).compactMap { concern in
            if concern.obstacle == .lockedOut || concern.gap == .differentUser {
                return concern.value.map(Lockout.user)
            }
            // The number of commands does not show whether clients use the missing ones.
            return concern.setting == "rename-command" ? nil : concern.setting.map(Lockout.setting)
        }
    }

    /// The setting by which `new` has fewer databases than `old`; nil if nothing shows that it has.
    package func settingForMoreDatabases(on new: NodeName, asOn old: NodeName) -> String? {
        let setting = known(new)?.databasesSetting
        return setting.flatMap { lockouts(after: old, by: new).contains(.setting($0)) ? $0 : nil }
    }

    /// The first user through whom `new` gives access to keys that none of the `holders` gives; nil if unknown.
    package func exposingUser(of new: NodeName, unlike holders: [NodeName]) -> String? {
        let accesses = holders.compactMap { known($0)?.credentials.access }.filter(\.hasAllUsers)
        guard let access = known(new)?.credentials.access, access.hasAllUsers, !accesses.isEmpty else { return nil }
        return access.users.keys.sorted().first { user in accesses.allSatisfy { access.admits(user, beyond: $0) }
        }
    }
}

import ClusterModel

extension AccessControl {
    /// How a server would treat the clients of a user that another server, or its former self, accepts.
    struct UserChange {
        enum Kind: String {
            /// The user does not exist, or is disabled.
            case missing
            case password
            /// The server rejects AUTH, because the default user has no password.
            case noPassword = "no_password"
            case permissions
            /// The user differs in a way that affects only some clients, or that can't be compared.
            case unclear
        }

        let user: String
        package let kind: Kind
    }

    /// The first user whose clients would notice a move from `old` to this server; certain failures come first.
    ///
    /// - Parameter comparesAllCommands: see `ACLRules.lostCommand`.
    func change(from old: AccessControl, comparesAllCommands: Bool) -> UserChange? {
        guard users != old.users else { return nil }
        let changes = old.users.filter { $0.value.isOn && !$0.value.passwords.isEmpty }.compactMap { name, before in
            change(of: name, from: before, comparesAllCommands: comparesAllCommands).map {
                UserChange(user: name, kind: $0)
            }
        }
        return changes.min { ($0.kind == .unclear ? 1 : 0, $0.user) < ($1.kind == .unclear ? 1 : 0, $1.user) }
    }

    /// Whether a user reaches keys on this server with a password or a key pattern that `other` does not grant.
    func admits(_ name: String, beyond other: AccessControl) -> Bool {
        guard let user = users[name], user.isOn, !user.passwords.isEmpty,
            case let patterns = user.permissions?.keys ?? [], !patterns.isEmpty || user.hasSelectors
        else { return false }
        func grantsAsMuch(_ known: User?) -> Bool {
            guard let known, known.isOn, case let granted = known.permissions?.keys ?? [] else { return false }
            let takesSamePasswords = known.acceptsAnyPassword || user.passwords.isSubset(of: known.passwords)
            return takesSamePasswords && (granted.contains("~*") || Set(patterns).isSubset(of: granted))
        }
        let anonymous = other.users[Self.defaultUser].flatMap { $0.acceptsAnyPassword ? $0 : nil }
        return !grantsAsMuch(other.users[name]) && !grantsAsMuch(anonymous)
    }

    private func change(of name: String, from before: User, comparesAllCommands: Bool) -> UserChange.Kind? {
        guard let after = users[name], after.isOn else { return .missing }
        var isUnclear = before.hasSelectors && before.rulesNumber != after.rulesNumber
        if after.acceptsAnyPassword {
            if name == Self.defaultUser, !before.acceptsAnyPassword { return .noPassword }
        } else if before.acceptsAnyPassword {
            return .password
        } else if !before.passwords.union(after.passwords).isDisjoint(with: [.incomparable, .unknown]) {
            isUnclear = true
        } else if before.passwords.isDisjoint(with: after.passwords) {
            return .password
        } else if !before.passwords.isSubset(of: after.passwords) {
            isUnclear = true
        }

        guard let old = before.permissions, let new = after.permissions else { return .unclear }
        let losesDatabases = after.databases.map { before.databases?.isSubset(of: $0) != true } ?? false
        let losesAllKeys = !old.keys.isEmpty && new.keys.isEmpty
        if losesDatabases || losesAllKeys || new.lostCommand(comparedTo: old, amongAll: comparesAllCommands) != nil {
            return after.hasSelectors ? .unclear : .permissions
        }
        // Patterns may overlap in ways that their text does not show.
        let keepsKeys = new.keys.contains("~*") || Set(old.keys).isSubset(of: new.keys)
        let keepsChannels =
            !new.channels.isEmpty || old.channels.isEmpty && before.channels.isSubset(of: after.channels)
        return isUnclear || !keepsKeys || !keepsChannels ? .unclear : nil
    }
}

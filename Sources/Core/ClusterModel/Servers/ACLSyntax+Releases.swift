/// Which ACL rules one release accepts, provided that `firstError(in:)` has found no mistake.
extension ACLSyntax {
    /// The categories that all servers with ACLs have.
    private static let originalCategories: Set<String> = [
        "@all", "@keyspace", "@read", "@write", "@set", "@sortedset", "@list", "@hash", "@string", "@bitmap",
        "@hyperloglog", "@geo", "@stream", "@pubsub", "@admin", "@fast", "@slow", "@blocking", "@dangerous",
        "@connection", "@transaction", "@scripting",
    ]
    private static let removedCommands: Set<String> = ["stralgo", "host:", "post"]

    /// The rules of `user NAME RULE…` or `role NAME RULE…`, without any password.
    ///
    /// A rule that removes a password is reduced to its sign.
    package static func rules(in line: some StringProtocol) -> [String] {
        line.split(whereSeparator: \.isWhitespace).dropFirst(2).compactMap { word in
            switch word.first {
            case ">", "#": nil
            case "<", "!": String(word.prefix(1))
            default: String(word)
            }
        }
    }

    /// - Parameter hasModules: whether the server loads modules, which may add any command or category.
    package static func acceptance(of rule: String, by version: ServerVersion, hasModules: Bool) -> Acceptance {
        func since(_ number: Int) -> Acceptance { version.number >= number ? .accepted : .rejected }
        if rule.hasPrefix("("), version.number < 70_000 { return .rejected }
        let word = rule.lowercased().trimmingPrefix("(")
        if isAboutDatabases(word) { return version.hasDatabasePermissions ? .accepted : .rejected }
        // The role or the password must exist.
        if isAboutRoles(word) { return version.isValkey(atLeast: 90_200) ? .unknown : .rejected }
        let name = String(word.dropFirst().prefix { $0 != ")" })
        switch word.first {
        case "<", "!": return .unknown
        case "%": return since(70_000)
        case "&": return since(60_200)
        case "-" where name.contains("|") && version.number < 70_000: return .rejected
        case "+", "-":
            guard name.hasPrefix("@") else { return acceptance(ofCommand: name, by: version, hasModules: hasModules) }
            if originalCategories.contains(name) { return .accepted }
            return hasModules || categories.contains(name) || !version.isKnown ? .unknown : .rejected
        default:
            if word == "clearselectors" { return since(70_000) }
            return word.hasSuffix("channels") || word.hasSuffix("-payload") ? since(60_200) : .accepted
        }
    }

    /// - Parameter name: in lower case, as in ACL rules: `config|get`.
    package static func acceptance(ofCommand name: String, by version: ServerVersion, hasModules: Bool) -> Acceptance {
        let words = name.split(separator: "|").map(String.init)
        // The table lacks the commands of Sentinel, and of the modules that a server has built in.
        guard let command = ServerCommand.find(words), !removedCommands.contains(name) else {
            return name.contains(".") && !hasModules && version.isKnown ? .rejected : .unknown
        }
        guard let since = ServerVersion(version.flavour, text: command.since) else { return .unknown }
        // The table does not say which flavour has added a command after the fork.
        return since > version ? .rejected : since.number <= 70_200 ? .accepted : .unknown
    }
}

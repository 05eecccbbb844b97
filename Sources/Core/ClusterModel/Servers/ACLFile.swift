/// An aclfile: one user or role in each line.
///
/// Source: `ACLLoadFromFile` in `acl.c`. With one invalid line, a server refuses to start.
package struct ACLFile: Sendable {
    package struct User: Sendable {
        package let line: Int
        package let rules: ACLRules

        package init(line: Int, rules: ACLRules) {
            self.line = line
            self.rules = rules
        }
    }

    package private(set) var users: [User] = []
    /// The rules of each user and role, as `ACLSyntax.rules(in:)` gives them.
    package private(set) var ruleLines: [(line: Int, rules: [String])] = []
    /// The first line that is neither a user, a role nor a comment.
    package private(set) var badLine: (line: Int, flaw: LineFlaw)?
    /// Number of the first comment, which only Redis 8.8 and later accept.
    package private(set) var commentLine: Int?
    /// Number of the first line that names a user a second time, which only Redis 6 accepts.
    package private(set) var duplicateLine: Int?
    /// Number of the first line with a rule for databases, which only Valkey 9.1 and later know.
    package private(set) var databaseLine: Int?
    /// Number of the first line that defines or assigns a role, which only Valkey 9.2 and later know.
    package private(set) var roleLine: Int?

    /// The first rule that no server accepts.
    package private(set) var badRule: (line: Int, mistake: ACLSyntax.Mistake)?

    package init(_ text: String) {
        var names: Set<String> = []
        let roles = ACLRules.roles(
            in: text.contains("role ") ? text.split(whereSeparator: \.isNewline).map(String.init) : []
        )
        text.forEachLine { number, bytes in
            let line = bytes.text
            let words = line.split(whereSeparator: \.isWhitespace)
            guard let keyword = words.first else { return }
            guard !keyword.hasPrefix("#") else {
                commentLine = commentLine ?? number
                return
            }
            let isRole = keyword == "role" && words.count > 1
            if let rules = ACLRules(line) {
                guard names.insert(rules.user).inserted else {
                    duplicateLine = duplicateLine ?? number
                    return
                }
                users.append(User(line: number, rules: rules.defining(roles)))
            } else if !isRole {
                badLine = badLine ?? (number, Self.flaw(ofLine: words))
                return
            }
            ruleLines.append((number, ACLSyntax.rules(in: line)))
            let rules = words.dropFirst(2)
            if badRule == nil, let mistake = ACLSyntax.firstError(in: line) { badRule = (number, mistake) }
            if rules.contains(where: ACLSyntax.isAboutDatabases) { databaseLine = databaseLine ?? number }
            if isRole || rules.contains(where: ACLSyntax.isAboutRoles) { roleLine = roleLine ?? number }
        }
    }

    /// A new kind of line would have a keyword and a name; one with rules in their place lacks the word `user`.
    private static func flaw(ofLine words: [Substring]) -> LineFlaw {
        guard words.count > 2, words[0].wholeMatch(of: /[a-z-]+/) != nil else { return .invalid }
        let lacksKeyword = ACLSyntax.firstError(in: "user name " + words[1]) == nil
        let isDirective = KnownDirectives.contains(String(words[0]))
        return lacksKeyword || isDirective ? .invalid : LineFlaw(of: String(words[0]), among: ["user"])
    }
}

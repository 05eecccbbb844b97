/// An aclfile: one user in each line.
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
    /// Number of the first line that is neither a user nor a comment.
    package private(set) var badLine: Int?
    /// Number of the first comment, which only Redis 8.8 and later accept.
    package private(set) var commentLine: Int?
    /// Number of the first line that names a user a second time, which only Redis 6 accepts.
    package private(set) var duplicateLine: Int?
    /// Number of the first line with a rule for databases, which only Valkey 9.1 and later know.
    package private(set) var databaseLine: Int?

    /// The first rule that no server accepts.
    package private(set) var badRule: (line: Int, what: String)?

    package init(_ text: String) {
        var names: Set<String> = []
        text.forEachLine { number, bytes in
            let line = bytes.text
            guard !line.allSatisfy(\.isWhitespace) else { return }
            guard !line.hasPrefix("#") else {
                commentLine = commentLine ?? number
                return
            }
            guard let rules = ACLRules(line) else {
                badLine = badLine ?? number
                return
            }
            guard names.insert(rules.user).inserted else {
                duplicateLine = duplicateLine ?? number
                return
            }
            users.append(User(line: number, rules: rules))
            if badRule == nil, let what = ACLSyntax.firstError(in: line) { badRule = (number, what) }
            if databaseLine == nil, line.split(separator: " ").contains(where: ACLSyntax.isAboutDatabases) {
                databaseLine = number
            }
        }
    }
}

import ClusterModel
import Facts
import Nodes
import Platform

/// A node's users as defined in its aclfile, or in `user` lines of its config file.
struct ACLFileSample: Sendable {
    let node: NodeName
    let file: String
    private var users: [ACLFile.User] = []
    /// Whether the author of pasted text has hidden a password.
    private var hasMasks = false
    private(set) var problem: ConfigProblemFact?
    private(set) var failure: FileError?

    init(node: NodeName, file: String, files: FileTree, hasMasks: Bool = false) {
        self.hasMasks = hasMasks
        self.node = node
        self.file = file
        do throws(FileError) {
            let text = String(decoding: try files.read(file), as: UTF8.self)
            let content = ACLFile(text)
            users = content.users
            func note(_ line: Int, kind: String, text: String) -> ConfigProblemFact {
                ConfigProblemFact(node: node, origin: file, file: file, line: line, kind: kind, text: text)
            }
            if let line = content.badLine {
                problem = note(line, kind: "bad-acl-line", text: "the line is not of the form 'user NAME RULES'")
            } else if let (line, what) = content.badRule {
                problem = note(line, kind: "bad-acl-line", text: "the user definition has \(what)")
            } else if let line = content.duplicateLine {
                problem = note(line, kind: "duplicate-acl-user", text: "the line defines a user a second time")
            } else if let line = content.commentLine {
                problem = note(line, kind: "acl-comment", text: "comments require Redis 8.8 or later")
            } else if let line = content.databaseLine {
                let text = "database rules (alldbs, resetdbs or db=) require Valkey 9.1 or later"
                problem = note(line, kind: "young-acl-rule", text: text)
            }
        } catch {
            failure = error
        }
    }

    /// The `user` lines of a config file.
    init(_ config: ConfigSample) {
        node = config.node
        file = config.file
        let lines = config.lines.lines.filter { $0.directive.name == "user" }
        users = lines.compactMap { line in
            line.directive.value.secret.flatMap { ACLRules("user " + $0.reveal()) }
                .map { ACLFile.User(line: line.number, rules: $0) }
        }
    }

    var rules: [ACLRules] { users.map(\.rules) }

    func facts(_ numbers: inout SecretOrdinals, ruleOrdinals: inout SecretOrdinals) -> [ACLUserFact] {
        users.map { user in
            var fact = ACLUserFact(user.rules, node: node, origin: file, numbers: &numbers, ruleOrdinals: &ruleOrdinals)
            fact.line = user.line
            return fact
        }
    }

    func passwordFacts(_ numbers: inout SecretOrdinals) -> [ACLPasswordFact] {
        rules.flatMap { rules in
            if hasMasks { return [ACLPasswordFact(node: node, origin: file, user: rules.user)] }
            return ACLPasswordFact.all(of: rules, node: node, origin: file, numbers: &numbers)
        }
    }

    var collection: CollectionFact { CollectionFact(node: node, collector: .aclFile, failure: failure) }
}

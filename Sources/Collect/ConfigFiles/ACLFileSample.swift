import ClusterModel
import Facts
import Nodes
import Platform
import UserText

/// A node's users as defined in its aclfile, or in `user` lines of its config file.
struct ACLFileSample: Sendable {
    let node: NodeName
    let file: String
    private var users: [ACLFile.User] = []
    /// Whether the author of pasted text has hidden a password.
    private var hasMasks = false
    private(set) var problems: [ConfigProblemFact] = []
    private(set) var failure: FileError?
    /// The rules of each line of an aclfile, without passwords.
    private(set) var ruleLines: [(line: Int, rules: [String])] = []
    /// The lines of an aclfile that some servers reject.
    private(set) var doubtfulLines: [Int] = []

    init(node: NodeName, file: String, files: FileTree, reader: ConfigReader, hasMasks: Bool = false) {
        self.hasMasks = hasMasks
        self.node = node
        self.file = file
        do throws(FileError) {
            let bytes = try files.read(file)
            let content = ACLFile(String(savedText: bytes) ?? "")
            users = content.users
            let found = encodingProblems(in: bytes) + problems(in: content, reader: reader)
            ruleLines = content.ruleLines
            doubtfulLines = [content.badLine?.line, content.badRule?.line].compactMap(\.self)
            problems = found.compactMap { $0.fact(of: node, origin: file, reader: reader) }
        } catch {
            failure = error
        }
    }

    private func encodingProblems(in bytes: [UInt8]) -> [ConfigProblem] {
        let hasMark = bytes.starts(with: "\u{FEFF}".utf8)
        guard hasMark || !bytes.utf16ByteOrderMark.isEmpty else { return [] }
        let text = hasMark ? "the file begins with a byte order mark. Save it without one" : ConfigLines.utf16Refusal
        return [ConfigProblem(file: file, line: 1, kind: "bad-acl-line", text: text)]
    }

    private func problems(in content: ACLFile, reader: ConfigReader) -> [ConfigProblem] {
        func problem(_ line: Int?, _ kind: String, _ text: String, flaw: LineFlaw = .invalid) -> [ConfigProblem] {
            line.map { [ConfigProblem(file: file, line: $0, kind: kind, text: text, flaw: flaw)] } ?? []
        }
        var found: [ConfigProblem] = []
        if let (line, flaw) = content.badLine {
            found += problem(line, "bad-acl-line", "the line is not of the form 'user NAME RULES'", flaw: flaw)
        }
        if let (line, mistake) = content.badRule {
            found += problem(line, "bad-acl-line", "the user definition has \(mistake.text)", flaw: mistake.flaw)
        }
        found += problem(content.duplicateLine, "duplicate-acl-user", "the line defines a user a second time")
        // Some known releases accept the rest, so a rule compares the versions.
        guard !reader.isNewer else { return found }
        let databaseText = "database rules (alldbs, resetdbs or db=) require Valkey 9.1 or later"
        return found + problem(content.commentLine, "acl-comment", "comments require Redis 8.8 or later")
            + problem(content.databaseLine, "young-acl-rule", databaseText)
            + problem(content.roleLine, "acl-role", "roles require Valkey 9.2 or later")
    }

    /// The `user` lines of a config file.
    init(_ config: ConfigSample) {
        node = config.node
        file = config.file
        let lines = config.lines.lines.filter { $0.directive.name == "user" }
        let roles = ACLRules.roles(
            in: config.all("role").compactMap(\.directive.value.secret).map { "role " + $0.reveal() }
        )
        users = lines.compactMap { line in
            line.directive.value.secret.flatMap { ACLRules("user " + $0.reveal()) }
                .map { ACLFile.User(line: line.number, rules: $0.defining(roles)) }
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

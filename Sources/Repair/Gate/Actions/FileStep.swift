package import Deployment
package import RuleFormat

/// One change to one file of a stopped cluster.
package struct FileStep: Sendable, Hashable, Codable {
    package enum Edit: Sendable, Hashable, Codable {
        /// Renames the directive on this line.
        case rename(line: Int, from: String, to: String)
        /// Turns a line of prose into a comment.
        case commentOut(line: Int)
        /// Sets a value.
        case set(name: String, value: String)
        /// A password is copied from another setting, perhaps of another file: `masterauth` from `requirepass`.
        case copySecret(name: String, from: String, ofFile: String)
        /// Rebuilds a node's nodes.conf from a peer's; journals up to 1.3.0 have no node ID.
        case rebuild(peer: String, nodeID: String?)
        /// Sets `replicaof`.
        case startAsReplica(of: PeerAddress)
        /// Removes `replicaof`.
        case startAsMaster
    }

    package let rule: String
    package let finding: String
    package let title: String
    package let file: String
    package let edit: Edit
    package let risk: Risk

    package init(rule: String, finding: String, title: String, file: String, edit: Edit, risk: Risk) {
        self.rule = rule
        self.finding = finding
        self.title = title
        self.file = file
        self.edit = edit
        self.risk = risk
    }

    /// Steps are equal if they make the same change for the same finding, whatever their titles.
    package static func == (left: FileStep, right: FileStep) -> Bool {
        left.finding == right.finding && left.file == right.file && left.edit == right.edit
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(file)
        hasher.combine(edit)
    }

    /// The path of the file that the change is copied from, if any.
    package var source: String? {
        switch edit {
        case .copySecret(_, _, let path), .rebuild(let path, _): path
        case .rename, .commentOut, .set, .startAsReplica, .startAsMaster: nil
        }
    }

    /// Describes the change; passwords appear by name only.
    package var summary: String {
        switch edit {
        case .rename(let line, let from, let to): "line \(line): change \(from) to \(to)"
        case .commentOut(let line): "line \(line): comment out"
        case .set(let name, let value): "\(name) \(value)"
        case .copySecret(let name, let from, _): "\(name) <\(from)>"
        case .rebuild(let peer, _): "rebuild from \(peer)"
        case .startAsReplica(let master): "replicaof \(master.host) \(master.port)"
        case .startAsMaster: "remove replicaof"
        }
    }
}

import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate

/// Chooses the passwords and the nodes with which `fix` finishes a password change.
///
/// The files are saved last: links may be down already, and a file that can't be written must not delay their repair.
struct PasswordAlignment {
    private let finding: Finding
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let authentication: AuthenticationModel
    private let copies: Copies
    private let servers: [Server]
    /// The dedicated user as which most servers replicate.
    private let usualUser: String?
    /// By dedicated replication user: a password that is valid on all servers that have the user.
    private let userPasswords: [String: CommandWord]

    init(for finding: Finding, in examination: Examination) {
        let deployment = examination.deployment
        let servers = deployment.queried.filter { $0.isExamined && $0.hasSettings && !$0.isSentinel }
        let users = Set(servers.compactMap(\.replicationUser))
        self.finding = finding
        self.examination = examination
        self.servers = servers
        authentication = deployment.authentication
        copies = deployment.copies
        usualUser = users.first { user in servers.count { $0.replicationUser == user } * 2 > servers.count }
        userPasswords = users.reduce(into: [:]) { $0[$1] = examination.replicationPassword(of: $1) }
    }

    // MARK: - Choosing the password

    private var slotOwners: [Server] { deployment.mastersWithSlots }

    /// The password that every master requires, or empty text if no server requires one; nil if the masters differ.
    private var agreedPassword: CommandWord? {
        let masters = slotOwners.isEmpty ? deployment.servers.filter { $0.isMaster } : slotOwners
        let locked = deployment.lockedNodes.map(\.endpoint)
        guard !deployment.slotOwners.contains(where: { $0.endpoint.map(locked.contains) == true }) else { return nil }
        guard masters.allSatisfy(examination.requiresPassword) else { return areAllOpen ? .text("") : nil }
        let sorted = masters.sorted { $0.name < $1.name }
        // During a rotation the masters accept two passwords, and a replica may have retired one of them.
        if let common = examination.acceptedPassword(at: sorted + servers.filter(examination.requiresPassword)) {
            return common
        }
        if let word = reference?.word, let password = examination.vault[word],
            masters.allSatisfy({ $0.hasPassword(password, for: "default") })
        {
            return word
        }
        return examination.acceptedPassword(at: sorted)
    }

    private var areAllOpen: Bool { deployment.queried.allSatisfy { $0.isSentinel || $0.isOpen(to: "default") } }

    /// The password that all servers should have, and a server that has it; nil if the intent is unknown.
    ///
    /// During a rotation the majority doesn't show the intent, so the operator's password wins. Otherwise most masters
    /// with slots must require the password.
    var reference: (word: CommandWord, holder: NodeName)? {
        if areAllOpen { return servers.first.map { (.text(""), $0.name) } }
        if let given = examination.vault.given,
            let holder = servers.filter({ $0.hasPassword(given, for: "default") }).map(\.name).min()
        {
            let name = examination.vault[holder, "requirepass"] == given ? "requirepass" : SecretVault.givenPassword
            return (.secret(node: holder, name: name, shown: "password"), holder)
        }
        let voters = slotOwners.isEmpty ? servers : slotOwners
        let protected = voters.filter(examination.requiresPassword).sorted { $0.name < $1.name }
        guard protected.count * 2 > voters.count else { return nil }
        return examination.acceptedPassword(at: protected).map { ($0, protected[0].name) }
    }

    // MARK: - Steps

    /// The steps that lock out no client.
    var automaticSteps: [RepairStep] {
        guard let word = agreedPassword else { return servers.flatMap(adoptMasterPassword) }
        let change = change(to: word)
        let requiring = change.require(on: servers.filter { !$0.hasApplicationClients })
        let closing = Set(requiring.map(\.node))
        let senders = servers.filter { mayBeRefused($0) || !closing.isDisjoint(with: peers(of: $0)) }
        let steps = send(word, from: senders.filter { !wouldLoseAccess($0, sending: change.password) }) + requiring
        return steps + change.saves(after: steps, on: servers)
    }

    /// The steps that give every server this password, and remove the requirepass that it replaces.
    func steps(enforcing word: CommandWord) -> [RepairStep] {
        let change = change(to: word)
        let outdated =
            change.password.isEmpty ? [] : servers.filter { !$0.hasPassword(change.password, for: "default") }
        let sentinels = copies.sentinels.filter { sentinel in
            let sentinelUser = examination.user(of: sentinel) ?? "default"
            return outdated.contains { sentinel.members.contains($0.name) }
                && sentinelUser == "default"
        }
        let senders = servers.filter { examination.replicates($0, as: "default") || mayBeRefused($0) }
        var steps = change.accept(on: outdated) + send(word, from: senders)
        steps += change.update(sentinels) + change.require(on: outdated)
        steps += outdated.flatMap { change.retire(.only($0.previousPassword(of: "requirepass")), on: [$0]) }
        return steps + change.saves(after: steps, on: servers)
    }

    /// Gives a replica whose link is down a password that its own master accepts.
    private func adoptMasterPassword(_ replica: Server) -> [RepairStep] {
        let user = user(of: replica)
        guard replica.isLinkDown,
            let master = deployment.running(copies[replica.name].master),
            authentication.isRefused(replica.name, by: master.name),
            let word = examination.acceptedPassword(for: user, at: [master])
        else { return [] }
        let steps = send(word, as: user, from: replica)
        return steps + change(to: word).saves(after: steps, on: [replica])
    }

    /// - Parameter word: the password of the default user; a dedicated user has its own.
    private func send(_ word: CommandWord, from senders: [Server]) -> [RepairStep] {
        senders.flatMap { server -> [RepairStep] in
            let user = user(of: server)
            guard let own = user == "default" ? word : userPasswords[user] else { return [] }
            return send(own, as: user, from: server)
        }
    }

    private func send(_ word: CommandWord, as user: String, from server: Server) -> [RepairStep] {
        // Without masterauth, a replica would not authenticate as its dedicated user at all.
        guard user == "default" || word != .text("") else { return [] }
        let change = PasswordChange(of: user, to: word, for: finding, in: examination)
        var steps = change.send(from: [server])
        guard !steps.isEmpty, let id = server.masterID else { return steps }
        if user != "default", let master = deployment.name(of: id) {
            steps[0].guards.append(change.acceptance(at: master))
        }
        let isMasterReachable = server.view?[id]?.flags.isDisjoint(with: [.fail, .pfail, .noaddr]) == true
        guard server.isLinkDown, isMasterReachable else { return steps }
        return steps.checked(by: [Condition(server.name, kind: .linkUp)])
    }

    private func change(to word: CommandWord) -> PasswordChange {
        PasswordChange(to: word.shown(as: "requirepass"), for: finding, in: examination)
    }

    /// The user as which a server should replicate; a server with the usual user's password lacks only masteruser.
    private func user(of server: Server) -> String {
        if let user = server.replicationUser { return user }
        guard let usualUser, let word = userPasswords[usualUser],
            examination.vault[word] == examination.vault[server.name, "masterauth"]
        else { return "default" }
        return usualUser
    }

    /// Whether a peer accepts the server now and would reject this password; a broken link to the master matters more.
    private func wouldLoseAccess(_ server: Server, sending password: Secret) -> Bool {
        guard user(of: server) == "default" else { return false }
        if let master = copies[server.name].master, authentication.isRefused(server.name, by: master) { return false }
        return peers(of: server).compactMap(deployment.running).contains { peer in
            examination.requiresPassword(peer) && !peer.hasPassword(password, for: "default")
                && authentication.check(.replication, from: server.name, to: peer.name).result == .accepted
        }
    }

    private func peers(of server: Server) -> [NodeName] {
        copies.shard(of: server.name).map(\.node).filter { $0 != server.name && deployment.running($0) != nil }
    }

    /// Whether the server is not known to authenticate to every other server of its shard.
    private func mayBeRefused(_ server: Server) -> Bool {
        let peers = peers(of: server)
        return peers.isEmpty
            || peers.contains { authentication.check(.replication, from: server.name, to: $0).result != .accepted }
    }
}

extension Examination {
    /// A password of a dedicated replication user that is valid on all servers that have the user.
    ///
    /// If no server lists the user, this is the most common masterauth of the replicas that are connected as that user.
    func replicationPassword(of user: String) -> CommandWord? {
        let listing = deployment.servers.filter { $0.rules(of: user)?.isOn == true }
        guard listing.isEmpty else { return acceptedPassword(for: user, at: listing) }
        let connected = deployment.servers.filter { $0.replicationUser == user && $0.isLinkUp }
        let holders = Dictionary(grouping: connected.map(\.name).sorted()) { vault[$0, "masterauth"] }.values
        let most = holders.max { ($0.count, $1[0]) < ($1.count, $0[0]) }
        return most.map { .secret(node: $0[0], name: "masterauth", shown: "masterauth") }
    }
}

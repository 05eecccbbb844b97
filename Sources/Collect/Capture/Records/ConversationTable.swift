/// One host's activity on one server.
struct Conversation {
    let client: IPAddress
    let node: Int32
    /// Whether these are rcdoctor's connections; only their admin commands are kept, because those explain events.
    let isOwn: Bool
    var connections = 0
    var resets = 0
    /// Connections with at most `maxShortLivedCommands` commands.
    var shortLived = 0
    var commands = 0
    var redirects = 0
    var mapReads = 0

    private static let maxShortLivedCommands = 2

    /// Adds the totals of a connection when it or the capture ends.
    mutating func add(_ session: ClientSession, wasReset: Bool, endedOpen: Bool) {
        let counts = session.counts
        commands += counts.commands
        if wasReset { resets += 1 }
        let hasSeenAllCommands = counts.desyncs == 0 && !session.requests.mayHaveHiddenRequests
        let isShortLived = !endedOpen && counts.commands <= Self.maxShortLivedCommands
        if hasSeenAllCommands, isShortLived { shortLived += 1 }
    }
}

/// Numbers the servers, and the conversations of client hosts with them, so that other records can use indexes.
///
/// Entries beyond a limit share the last index.
struct ConversationTable: ~Copyable {
    private struct Key: Hashable {
        let client: IPAddress
        let node: Int32
        let isOwn: Bool
    }

    private static let nodeLimit = 1024
    private static let conversationLimit = 16_384

    private(set) var nodes = Slab<TrafficNode>()
    private var conversations = Slab<Conversation>()
    private var nodeIndexes: [NodeKey: Int32] = [:]
    private var conversationIndexes: [Key: Int32] = [:]
    /// Whether a limit was reached.
    private(set) var isIncomplete = false

    deinit {
        for index in 0..<nodes.count { nodes[index].pointee.free() }
    }

    var count: Int { conversations.count }

    /// A conversation; the pointer is valid until the next connection is added.
    subscript(_ index: Int32) -> UnsafeMutablePointer<Conversation> { conversations[Int(index)] }

    /// Counts a new connection, and returns it with its indexes.
    mutating func addConnection(from client: IPAddress, to server: NodeKey, isOwn: Bool) -> ClientConnection {
        let node = index(of: server)
        let conversation = index(of: Key(client: client, node: node, isOwn: isOwn))
        self[conversation].pointee.connections += 1
        return ClientConnection(client: client, server: server, node: node, conversation: conversation, isOwn: isOwn)
    }

    /// The index of a server, which is added if it is new; the last index if there is no room for it.
    private mutating func index(of server: NodeKey) -> Int32 {
        if let index = nodeIndexes[server] { return index }
        if nodes.count < Self.nodeLimit {
            nodeIndexes[server] = Int32(nodes.count)
            nodes.append(TrafficNode(key: server))
        } else {
            isIncomplete = true
        }
        return Int32(nodes.count - 1)
    }

    /// The index of a conversation, which is added if it is new; the last index if there is no room for it.
    private mutating func index(of key: Key) -> Int32 {
        if let index = conversationIndexes[key] { return index }
        if conversations.count < Self.conversationLimit {
            conversationIndexes[key] = Int32(conversations.count)
            conversations.append(Conversation(client: key.client, node: key.node, isOwn: key.isOwn))
        } else {
            isIncomplete = true
        }
        return Int32(conversations.count - 1)
    }
}

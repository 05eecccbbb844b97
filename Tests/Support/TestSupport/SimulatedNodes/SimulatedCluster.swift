import ClusterModel
import NIOCore
import NIOPosix

/// The members of the simulated cluster.
package struct SimulatedCluster: Sendable {
    struct Member: Sendable {
        let endpoint: Endpoint
        let id: String
        /// The index of its master; nil for a master.
        let master: Int?
        let slots: ClosedRange<Int>?
        /// Config epoch, a replica's being its master's.
        let epoch: Int

        var isMaster: Bool { master == nil }
    }

    /// Asks for the load of all nodes, three integers each; no server has such a command.
    package static let loadQuery = ["SIMULATOR", "LOAD"]

    let members: [Member]
    let masterCount: Int
    let dissenters: Int
    /// Whether they mark a node PFAIL only in their first reply.
    package var dissentPasses = false
    /// Whether every node has troubles.
    let isSick: Bool

    package init(count: Int, port: Int, dissenters: Int, isSick: Bool = false) {
        let masters = (count + 1) / 2
        members = (0..<count).map { place in
            let master = place < masters ? nil : place - masters
            let first = place * HashSlot.count / masters
            return Member(
                endpoint: Endpoint(host: Self.host(place), port: port),
                id: Self.id(place),
                master: master,
                slots: master == nil ? first...((place + 1) * HashSlot.count / masters - 1) : nil,
                epoch: (master ?? place) + 1
            )
        }
        masterCount = masters
        self.dissenters = dissenters
        self.isSick = isSick
    }

    /// Serves all nodes from one thread while the body runs, which gets the address of the first.
    ///
    /// - Parameters:
    ///   - isBusy: every node has traffic and has counted errors.
    ///   - delay: from the arrival of commands to their answers.
    package func serve(isBusy: Bool = false, delay: Duration = .zero, while body: (String) async throws -> Void)
        async throws
    {
        let shared = try SharedAnswers(self, isBusy: isBusy)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { group.shutdownGracefully { _ in } }
        for node in members.indices {
            try await AnswerHandler.listen(for: node, of: shared, delay: TimeAmount(delay), on: group)
        }
        try await body(members[0].endpoint.description)
    }

    /// Its one replica; the last master of an odd number of nodes has none.
    func replicas(of place: Int) -> ArraySlice<Member> {
        guard place < masterCount, place + masterCount < members.count else { return [] }
        return members[(place + masterCount)...(place + masterCount)]
    }

    /// The node that an observer marks PFAIL: the last nodes mark the first one.
    func suspected(by observer: Int) -> [Int] { observer >= members.count - dissenters ? [0] : [] }

    /// Addresses that differ: the nodes of a large cluster live on many hosts.
    private static func host(_ place: Int) -> String { "127.1.\(place / 250).\(place % 250 + 1)" }

    private static func id(_ place: Int) -> String {
        var state = UInt64(place + 1)
        let digits = (0..<5).map { _ -> String in
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            let text = String(state >> 32, radix: 16)
            return String(repeating: "0", count: 8 - text.count) + text
        }
        return digits.joined()
    }
}

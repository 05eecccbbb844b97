package import ClusterModel
package import RESP
package import Samples

extension DetailFacts {
    /// Parses pasted replies; ages are relative to the newest entry, because the node's clock is unknown.
    ///
    /// - Parameter replies: keyed by command without arguments, such as `CLIENT LIST`. Unknown commands are ignored.
    package init(pasted replies: [String: RESPValue], node: NodeName) {
        self.init()
        let queries: [String: DetailQuery] = [
            "ACL LIST": .aclList, "ACL LOG": .aclLog, "CLIENT LIST": .clientList, "SLOWLOG": .slowlog,
            "LATENCY LATEST": .latencyLatest, "MODULE LIST": .moduleList, "CLUSTER LINKS": .busLinks,
        ]
        for (command, reply) in replies {
            guard let query = queries[command] else { continue }
            let newest = reply.array?.compactMap { $0.array?.dropFirst().first?.integer }.max()
            let clock = [.slowlog, .latencyLatest].contains(query) ? newest.map { Int($0).times(1000) } : nil
            DetailReader(node: node, clockMilliseconds: clock, includesUserData: false).read(
                reply,
                to: query,
                into: &self
            )
            sentQueries.insert(query)
        }
    }
}

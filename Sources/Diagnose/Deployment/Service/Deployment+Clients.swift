import ClusterModel
import Facts

extension Deployment {
    /// Follows a client on this host to a master, through the slot map or the answer of the Sentinels.
    func clients(of master: Server, service: ClientImpact.Service) -> [Concern] {
        if let reason = service.reason {
            return [Concern(obstacle: .notServed, node: master.name, detail: reason.rawValue)]
        }
        if network.isTranslated { return [Concern(gap: .translated, node: master.name)] }
        var concerns = route(to: master)
        if !master.isExamined { concerns.append(Concern(gap: .unexamined, node: master.name)) }
        if hasUnexaminedSentinels(master) { concerns.append(Concern(gap: .sentinelsUnexamined, node: master.name)) }
        return concerns
    }

    func hasUnexaminedSentinels(_ server: Server) -> Bool {
        !server.isClusterNode && !listings.hasSentinels && network.monitoredServers.contains(server.name)
    }

    /// What keeps a client on this host from a server, at each address that clients are given for that server.
    func route(to server: Server) -> [Concern] {
        guard let routes = network.routes[server.name] else { return routeWithoutAnnouncement(to: server) }
        return routes.compactMap { route in
            guard let result = route.result else { return Concern(gap: .unexamined, node: server.name) }
            if ConnectionResult.isConnectFailure(result) || Self.wrongAddresses.contains(result) {
                return noRoute(to: server, at: route.address, result: result)
            }
            if route.failsCertificateCheck || ["empty_host", "tls_off"].contains(result) {
                return Concern(gap: .dependsOnClient, node: server.name)
            }
            return result == ConnectionResult.ok.rawValue ? nil : Concern(gap: .unexamined, node: server.name)
        }
    }

    private static let wrongAddresses = ["unknown_host", "other_node", "clone"]

    private func routeWithoutAnnouncement(to server: Server) -> [Concern] {
        guard let state = server.connection, ConnectionResult.isConnectFailure(state.rawValue) else {
            return server.isClusterNode && server.isExamined ? [Concern(gap: .slotMapDenied, node: server.name)] : []
        }
        // Without a cluster or Sentinel, clients are configured with an address; replicas may use another network.
        let isOtherNetwork = !server.isClusterNode && [.unreachable, .unresolvable].contains(state)
        return [
            isOtherNetwork
                ? Concern(gap: .unexamined, node: server.name)
                : noRoute(to: server, at: server.name.text, result: state.rawValue)
        ]
    }

    private func noRoute(to server: Server, at address: String, result: String) -> Concern {
        let servesOthers = network.serversWithActiveClients.contains { known($0)?.role == .master }
        return Concern(
            obstacle: .noRoute,
            node: server.name,
            value: address,
            detail: result,
            isMitigated: network.hasForwardedSeed || servesOthers
        )
    }
}

import ClusterModel
import NIOCore
import NIOPosix

/// Opens sockets, connecting directly to an IP address or trying all addresses of a host name.
struct Dialer {
    let address: ServerAddress
    let family: ConnectionOptions.AddressFamily
    let deadline: NIODeadline
    let loop: any EventLoop

    /// A resolver that works responds within this time.
    private static let slowestLookup: TimeAmount = .milliseconds(1500)

    /// Connects; the initializer runs for every address that is tried.
    ///
    /// Call it on the loop.
    func connect(
        initializer: @escaping @Sendable (any Channel) -> EventLoopFuture<Void>
    ) -> EventLoopFuture<any Channel> {
        let bootstrap = ClientBootstrap(group: loop)
            .connectTimeout(max(deadline - .now(), .milliseconds(1)))
            .channelInitializer(initializer)
        switch address {
        case .unixSocket(let path):
            return bootstrap.connect(unixDomainSocketPath: path)
        case .tcp(let endpoint):
            if let literal = IPLiteral.address(endpoint.host, port: endpoint.port) {
                return bootstrap.connect(to: literal)
            }
            let resolver = SystemResolver(loop: loop, family: family)
            let isLookupPending = NIOLoopBoundBox(true, eventLoop: loop)
            resolver.whenAnswered { isLookupPending.value = false }
            let hasTime = deadline - .now() >= Self.slowestLookup
            return bootstrap.resolver(resolver).connect(host: endpoint.host, port: endpoint.port).flatMapErrorThrowing {
                guard hasTime, isLookupPending.value else { throw $0 }
                throw ConnectionError(.lookupTimedOut(host: endpoint.host), address: address)
            }
        }
    }
}

import Glibc
import NIOCore
import NIOPosix

/// The system's own name resolution on a thread of its own, for one address family or both.
///
/// One lookup covers both: a name in /etc/hosts with an address of one family is not looked for in the DNS for the
/// other.
struct SystemResolver: Resolver, Sendable {
    let loop: any EventLoop
    let family: ConnectionOptions.AddressFamily
    private let ipv6Addresses: EventLoopPromise<[SocketAddress]>

    init(loop: any EventLoop, family: ConnectionOptions.AddressFamily) {
        self.loop = loop
        self.family = family
        ipv6Addresses = loop.makePromise()
    }

    /// Starts the single lookup, which also provides the result of `initiateAAAAQuery`.
    func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
        let wanted =
            switch family {
            case .ipv4: AF_INET
            case .ipv6: AF_INET6
            case .any: AF_UNSPEC
            }
        let found = NIOThreadPool.singleton.runIfActive(eventLoop: loop) {
            Self.lookUp(host, port: port, family: wanted)
        }
        found.map { $0.filter { $0.protocol == .inet6 } }.cascade(to: ipv6Addresses)
        return found.map { $0.filter { $0.protocol == .inet } }
    }

    func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> { ipv6Addresses.futureResult }

    /// Calls `body` on the event loop when the lookup ends, even if it found no address.
    func whenAnswered(_ body: @escaping @Sendable () -> Void) {
        ipv6Addresses.futureResult.whenComplete { _ in body() }
    }

    /// Nothing to do: `getaddrinfo` can't be interrupted, and its late reply is ignored.
    func cancelQueries() {}

    /// All addresses of the host in the resolver's order; empty if the lookup fails.
    fileprivate static func lookUp(_ host: String, port: Int, family: CInt) -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_family = family
        hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, String(port), &hints, &list) == 0 else { return [] }
        defer { freeaddrinfo(list) }
        var addresses: [SocketAddress] = []
        var next = list
        while let entry = next {
            if let address = entry.pointee.ai_addr {
                if entry.pointee.ai_family == AF_INET {
                    address.withMemoryRebound(to: sockaddr_in.self, capacity: 1) {
                        addresses.append(SocketAddress($0.pointee, host: host))
                    }
                } else if entry.pointee.ai_family == AF_INET6 {
                    address.withMemoryRebound(to: sockaddr_in6.self, capacity: 1) {
                        addresses.append(SocketAddress($0.pointee, host: host))
                    }
                }
            }
            next = entry.pointee.ai_next
        }
        return addresses
    }
}

/// Name resolution without a connection.
package enum HostAddresses {
    /// The IP addresses of a host, as text; empty if the lookup fails.
    package static func lookUp(_ host: String) async -> Set<String> {
        let addresses = try? await NIOThreadPool.singleton.runIfActive {
            SystemResolver.lookUp(host, port: 0, family: AF_UNSPEC)
        }
        return Set(addresses?.compactMap(\.ipAddress) ?? [])
    }
}

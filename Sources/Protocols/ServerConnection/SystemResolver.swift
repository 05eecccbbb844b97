import Foundation
import NIOCore
import NIOPosix

/// The system's own name resolution on a thread of its own.
///
/// One lookup covers both families: a name in /etc/hosts with an address of one family is not looked for in the DNS for the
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
        let found = Self.lookUp(host, port: port, on: loop).map(family.preferred)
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

    /// A lookup that hangs blocks its thread, so in a pool of threads it would delay the lookups of other names.
    fileprivate static func lookUp(_ host: String, port: Int, on loop: any EventLoop)
        -> EventLoopFuture<[SocketAddress]>
    {
        let promise = loop.makePromise(of: [SocketAddress].self)
        Thread.detachNewThread { promise.succeed(addresses(of: host, port: port)) }
        return promise.futureResult
    }

    /// All addresses of the host in the resolver's order; empty if the lookup fails.
    private static func addresses(of host: String, port: Int) -> [SocketAddress] {
        var hints = addrinfo()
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

extension ConnectionOptions.AddressFamily {
    /// The addresses of this family; all of them if there is none, as in redis-cli.
    fileprivate func preferred(among addresses: [SocketAddress]) -> [SocketAddress] {
        guard self != .any else { return addresses }
        let matching = addresses.filter { $0.protocol == (self == .ipv6 ? .inet6 : .inet) }
        return matching.isEmpty ? addresses : matching
    }
}

/// Name resolution without a connection.
package enum HostAddresses {
    /// The IP addresses of a host, as text; empty if the lookup fails.
    package static func lookUp(_ host: String) async -> Set<String> {
        let addresses = try? await SystemResolver.lookUp(host, port: 0, on: EventLoops.shared.next()).get()
        return Set(addresses?.compactMap(\.ipAddress) ?? [])
    }
}

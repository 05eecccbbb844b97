package import ClusterModel
import Glibc
import NIOCore
import NIOPosix

/// Checks whether a port is open, without sending data.
package enum Sockets {
    /// What a connection attempt found, and how long it took.
    package struct Probe: Hashable, Sendable {
        package enum Outcome: Hashable, Sendable {
            case open, refused, timedOut, unreachable
            /// The name has no address.
            case unresolvable
            /// A local problem, such as running out of file descriptors.
            case failed(String)
        }

        package let outcome: Outcome
        package let milliseconds: Double
    }

    /// The IPv4 and then the IPv6 addresses of a host, each in the resolver's order; empty if the lookup fails.
    package static func addresses(of host: Endpoint, family: ConnectionOptions.AddressFamily) async -> [Endpoint] {
        let loop = EventLoops.shared.next()
        let resolver = SystemResolver(loop: loop, family: family)
        let found = resolver.initiateAQuery(host: host.host, port: host.port)
            .and(resolver.initiateAAAAQuery(host: host.host, port: host.port))
        guard let (ipv4, ipv6) = try? await found.get() else { return [] }
        return (ipv4 + ipv6).compactMap { address in
            address.ipAddress.map { Endpoint(host: $0, port: host.port) }
        }
    }

    /// Connects and closes at once.
    package static func probe(
        _ endpoint: Endpoint,
        deadline: ContinuousClock.Instant,
        options: ConnectionOptions = ConnectionOptions()
    ) async -> Probe {
        let started = NIODeadline.now()
        let loop = EventLoops.shared.next()
        let dialer = Dialer(
            address: .tcp(endpoint),
            family: options.addressFamily,
            deadline: options.clock.eventLoopDeadline(for: deadline),
            loop: loop
        )
        do {
            let connected = loop.flatSubmit { dialer.connect { $0.eventLoop.makeSucceededVoidFuture() } }
            let channel = try await connected.get()
            let milliseconds = started.elapsedMilliseconds
            // A connect to a free ephemeral port of this host may by chance reach itself.
            let reachedItself = channel.localAddress != nil && channel.localAddress == channel.remoteAddress
            // Wait for the close, because callers limit how many sockets are open at once.
            try? await channel.close()
            return Probe(outcome: reachedItself ? .refused : .open, milliseconds: milliseconds)
        } catch {
            let kind = ConnectionError.Kind(error, host: endpoint.host)
            return Probe(outcome: Probe.Outcome(kind), milliseconds: started.elapsedMilliseconds)
        }
    }
}

extension Sockets.Probe.Outcome {
    fileprivate init(_ kind: ConnectionError.Kind) {
        switch kind {
        case .refused: self = .refused
        case .connectTimedOut: self = .timedOut
        // Linux reports an IPv6 firewall's "administratively prohibited" as EACCES.
        case .hostUnreachable, ConnectionError.Kind(errno: EACCES): self = .unreachable
        case .unresolvable, .lookupTimedOut: self = .unresolvable
        case .tooManyFileDescriptors: self = .failed("rcdoctor has too many open files")
        case .other(let text): self = .failed(text)
        default: self = .failed("\(kind)")
        }
    }
}

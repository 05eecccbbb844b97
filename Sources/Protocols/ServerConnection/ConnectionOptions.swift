package import Platform
package import RESP

/// How to connect, the same for all nodes of a scan.
package struct ConnectionOptions: Sendable {
    /// Which addresses of a host name are preferred (`-4`, `-6`).
    package enum AddressFamily: Hashable, Sendable {
        case any, ipv4, ipv6
    }

    /// Made once for all connections, because loading the CAs takes milliseconds; nil for plain TCP.
    package var tls: TLSContext?
    package var addressFamily: AddressFamily
    /// The limits on a server's replies.
    package var limits: RESPLimits
    /// The clock to which deadlines refer; the event loop waits in real time for as long as a deadline has left.
    package var clock: any MonotonicClock = ContinuousClock()
    /// Whether commands get the `OwnConnectionMark`; false for connections that simulate an application.
    package var isMarkedAsOwn = false

    package init(tls: TLSContext? = nil, addressFamily: AddressFamily = .any, limits: RESPLimits = .diagnosis) {
        self.tls = tls
        self.addressFamily = addressFamily
        self.limits = limits
    }
}

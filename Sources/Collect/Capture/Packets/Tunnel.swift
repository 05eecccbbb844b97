/// The header of a tunnel, and where the IP packet behind it begins.
///
/// Sources: RFC 7348 (VXLAN), RFC 8926 (Geneve), RFC 2784 and 2890 (GRE), draft-foschiano-erspan, RFC 2003 and 2473
/// (IP in IP).
struct Tunnel {
    enum Kind: UInt8, CaseIterable {
        case vxlan = 1
        case geneve = 2
        case gre = 4
        case ipInIP = 8

        var name: String {
            switch self {
            case .vxlan: "VXLAN"
            case .geneve: "Geneve"
            case .gre: "GRE"
            case .ipInIP: "IP in IP"
            }
        }
    }

    /// What an IP packet without TCP carries.
    enum Content {
        case tunnel(Tunnel)
        /// Why there is no packet inside to read.
        case none(Segment.Outcome)
    }

    /// The maximum number of nested tunnels to decode.
    static let maxDepth = 4

    let kind: Kind
    /// Bytes from the end of the outer IP header to the inner one.
    let offset: Int
    /// The VNI, or the key of GRE; 0 for none.
    let network: UInt32

    private static let ethernet: UInt16 = 0x6558

    /// Reads the payload of an IP packet with this protocol number.
    @inline(__always)
    static func read(_ number: UInt8, bytes: UnsafeRawPointer, count: Int) -> Content {
        switch number {
        case 17: readUDP(bytes, count: count)
        case 4, 41: .tunnel(Tunnel(kind: .ipInIP, offset: 0, network: 0))
        case 47: readGRE(bytes, count: count)
        case 50: .none(.encrypted)
        default: .none(.notTCP)
        }
    }

    @inline(__always)
    private static func readUDP(_ udp: UnsafeRawPointer, count: Int) -> Content {
        guard count >= 8 else { return .none(.cut) }
        let port = udp.big16(2)
        if port == 4789 || port == 8472 || isVXLAN(udp, count: count) {
            guard count >= 16 else { return .none(.cut) }
            guard udp.byte(8) & 8 != 0 else { return .none(.notTCP) }
            return inner(.vxlan, type: ethernet, bytes: udp, count: count, at: 16, network: udp.big32(12) >> 8)
        }
        if port == 6081 {
            guard count >= 16 else { return .none(.cut) }
            guard udp.byte(8) >> 6 == 0 else { return .none(.notTCP) }
            let offset = 16 + Int(udp.byte(8) & 63) * 4
            return inner(
                .geneve,
                type: udp.big16(10),
                bytes: udp,
                count: count,
                at: offset,
                network: udp.big32(12) >> 8
            )
        }
        // ESP behind a NAT (RFC 3948), or a data message of WireGuard: type 4, padded to 16 bytes.
        guard count >= 12 else { return .none(.notTCP) }
        let isWireGuard = udp.big32(8) == 0x0400_0000 && udp.big16(4) >= 40 && udp.big16(4) & 15 == 8
        let isESP = (port == 4500 || udp.big16(0) == 4500) && udp.big32(8) != 0
        return .none(isWireGuard || isESP ? .encrypted : .notTCP)
    }

    /// On a port of the operator's choice, the header must be exact and the inner packet must fill the datagram.
    private static func isVXLAN(_ udp: UnsafeRawPointer, count: Int) -> Bool {
        guard count >= 50, udp.big32(8) == 0x0800_0000, udp.byte(15) == 0 else { return false }
        let inner = Int(udp.big16(4)) - 30
        return udp.big16(28) == 0x0800 && Int(udp.big16(32)) == inner
            || udp.big16(28) == 0x86DD && Int(udp.big16(34)) + 40 == inner
    }

    private static func readGRE(_ gre: UnsafeRawPointer, count: Int) -> Content {
        guard count >= 4 else { return .none(.cut) }
        let flags = gre.big16(0)
        // Source routes and the version of PPTP have other layouts.
        guard flags & 0x4007 == 0 else { return .none(.notTCP) }
        let hasKey = flags & 0x2000 != 0
        let isNumbered = flags & 0x1000 != 0
        let key = flags & 0x8000 == 0 ? 4 : 8
        let end = key + (hasKey ? 4 : 0) + (isNumbered ? 4 : 0)
        guard count >= end else { return .none(.cut) }
        let network = hasKey ? gre.big32(key) : 0
        switch gre.big16(2) {
        // ERSPAN, with which switches mirror a port. Type I has no header; type III may have a second one.
        case 0x88BE:
            return inner(
                .gre,
                type: ethernet,
                bytes: gre,
                count: count,
                at: end + (isNumbered ? 8 : 0),
                network: network
            )
        case 0x22EB:
            guard count >= end + 12 else { return .none(.cut) }
            return inner(
                .gre,
                type: ethernet,
                bytes: gre,
                count: count,
                at: end + (gre.byte(end + 11) & 1 == 0 ? 12 : 20),
                network: network
            )
        case let type: return inner(.gre, type: type, bytes: gre, count: count, at: end, network: network)
        }
    }

    /// - Parameter type: the ether type of what begins at `offset`.
    @inline(__always)
    private static func inner(
        _ kind: Kind,
        type: UInt16,
        bytes: UnsafeRawPointer,
        count: Int,
        at offset: Int,
        network: UInt32
    ) -> Content {
        guard count >= offset &+ 20 else { return .none(.cut) }
        let header =
            type == ethernet
            ? LinkLayer.ipOffset(1, bytes: bytes + offset, count: count &- offset) : LinkLayer.isIP(type) ? 0 : -1
        return header < 0 ? .none(.notIP) : .tunnel(Tunnel(kind: kind, offset: offset &+ header, network: network))
    }
}

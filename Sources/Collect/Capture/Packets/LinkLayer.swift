/// Finds the IP packet inside a frame.
///
/// Source: the LINKTYPE_ list of tcpdump.org.
enum LinkLayer {
    /// Offset of the IP header; -1 for a frame without IP, -2 for a link type that is not known.
    @inline(__always)
    static func ipOffset(_ link: UInt32, bytes: UnsafeRawPointer, count: Int) -> Int {
        if link == 1, count >= 14, bytes.big16(12) == 0x0800 { return 14 }
        return otherOffset(link, bytes: bytes, count: count)
    }

    /// Where Linux "any" saw a frame: whether it was received or sent, and on which device.
    static func device(_ link: UInt32, bytes: UnsafeRawPointer) -> UInt32 {
        let place = link == 276 ? bytes.big32(4) << 4 ^ UInt32(bytes.byte(10)) : link == 113 ? bytes.big32(0) : 0
        return place &* 0xC2B2_AE35
    }

    @inline(never)
    private static func otherOffset(_ link: UInt32, bytes: UnsafeRawPointer, count: Int) -> Int {
        switch link {
        case 1: return count >= 14 ? afterTags(bytes, count: count, offset: 12) : -1
        case 113: return count >= 16 ? afterTags(bytes, count: count, offset: 14) : -1  // Linux "any", old
        case 276: return count >= 20 ? isIP(bytes.big16(0)) ? 20 : sll2(bytes, count: count) : -1  // Linux "any", new
        case 0, 108:  // BSD loopback: an address family of four bytes in either order
            return count > 4 ? version(bytes, offset: 4) : -1
        case 12, 14, 101, 228, 229: return count > 0 ? version(bytes, offset: 0) : -1
        default: return -2
        }
    }

    private static func sll2(_ bytes: UnsafeRawPointer, count: Int) -> Int {
        isTag(bytes.big16(0)) && count >= 24 ? afterInnerTag(bytes, count: count, offset: 20) : -1
    }

    /// Skips VLAN tags, however many; `offset` is that of the first ether type.
    private static func afterTags(_ bytes: UnsafeRawPointer, count: Int, offset: Int) -> Int {
        let type = bytes.big16(offset)
        if isIP(type) { return offset + 2 }
        return isTag(type) ? afterInnerTag(bytes, count: count, offset: offset + 2) : -1
    }

    /// `offset` is that of a tag: two bytes of VLAN number, two of the next ether type.
    private static func afterInnerTag(_ bytes: UnsafeRawPointer, count: Int, offset: Int) -> Int {
        var offset = offset
        while offset + 4 <= count {
            let type = bytes.big16(offset + 2)
            offset += 4
            if isIP(type) { return offset }
            guard isTag(type) else { return -1 }
        }
        return -1
    }

    static func isIP(_ type: UInt16) -> Bool { type == 0x0800 || type == 0x86DD }

    private static func isTag(_ type: UInt16) -> Bool { type == 0x8100 || type == 0x88A8 || type == 0x9100 }

    private static func version(_ bytes: UnsafeRawPointer, offset: Int) -> Int {
        let version = bytes.load(fromByteOffset: offset, as: UInt8.self) >> 4
        return version == 4 || version == 6 ? offset : -1
    }
}

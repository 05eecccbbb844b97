import CPcap
package import Foundation
import Platform
import Synchronization

/// Buffers an interface's last few seconds of packets in memory, to be saved on demand.
package final class PacketRing: Sendable {
    /// Packets in capture file format; the oldest chunk is dropped when it expires.
    private struct Piece {
        let second: Int
        var bytes: [UInt8] = []
    }

    private struct State {
        var ports: Set<Int>
        var link: UInt32 = 0
        var pieces: [Piece] = []
        var size = 0

        mutating func drop(before second: Int) {
            while let first = pieces.first, first.second < second || size > PacketRing.maxBytes {
                size -= first.bytes.count
                pieces.removeFirst()
            }
        }
    }

    private static let pieceBytes = 1 << 20
    /// The size limit of the buffer; it takes precedence over `seconds`.
    package static let maxBytes = 64 << 20
    private static let kernelBytes: Int32 = 8 << 20
    /// A filter that names more ports is slower than none.
    private static let maxPorts = 64

    private let interface: String
    package let seconds: Int
    private let state: Mutex<State>

    /// Begins to listen, for as long as the process runs.
    ///
    /// Throws where capturing is not allowed or the interface does not exist. If it goes away later, waits for it to
    /// return.
    ///
    /// - Parameter ports: only TCP from and to these is kept.
    package init(interface: String, seconds: Double, ports: Set<Int>) throws(CaptureError) {
        _ = try LiveHandle(interface, filter: nil, buffer: Self.kernelBytes)
        self.interface = interface
        self.seconds = Int(seconds.rounded(.up))
        state = Mutex(State(ports: ports))
        Thread.detachNewThread { [warnings = Warnings.current] in
            Warnings.$current.withValue(warnings) {
                while true {
                    do {
                        if try self.listen() { continue }
                    } catch {
                        Warnings.report("packets on \(interface) are not being recorded", error: error)
                    }
                    Thread.sleep(forTimeInterval: 1)
                }
            }
        }
    }

    /// Adds ports to those that are listened on.
    package func addPorts(_ ports: Set<Int>) { state.withLock { $0.ports.formUnion(ports) } }

    /// Writes the buffer to a new file that only its owner may read: packets hold passwords and data.
    ///
    /// - Returns: the seconds that the file covers; nil if the buffer is empty, in which case no file is written.
    package func write(to path: String, at now: Date = .now) throws -> Int? {
        let (pieces, link) = state.withLock { state in
            state.drop(before: Int(now.timeIntervalSince1970) - seconds)
            return (state.pieces, state.link)
        }
        guard let first = pieces.first else { return nil }
        let file = FileHandle(fileDescriptor: try CaptureDump.create(path), closeOnDealloc: true)
        do {
            // The header of a pcap file with microseconds.
            let fileHeader: [UInt32] = [0xA1B2_C3D4, 2 | 4 << 16, 0, 0, UInt32(LiveHandle.snapLength), link]
            try file.write(contentsOf: fileHeader.withUnsafeBytes { Data($0) })
            for piece in pieces { try file.write(contentsOf: Data(piece.bytes)) }
            try file.close()
        } catch {
            unlink(path)
            throw error
        }
        return max(1, Int(now.timeIntervalSince1970) - first.second)
    }

    /// Reads until the port set changes.
    ///
    /// - Returns: false if reading has failed.
    private func listen() throws(CaptureError) -> Bool {
        let ports = state.withLock(\.ports)
        let portFilter = ports.sorted().map { "port \($0)" }.joined(separator: " or ")
        let filter = ports.isEmpty || ports.count > Self.maxPorts ? "tcp" : "tcp and (\(portFilter))"
        let handle = try LiveHandle(interface, filter: filter, buffer: Self.kernelBytes)
        state.withLock { $0.link = handle.link }
        while true {
            switch handle.next() {
            case .packet(let header, let data): keep(header.pointee, data: data)
            case .timedOut: if state.withLock({ $0.ports != ports }) { return true }
            case .failed: return false
            }
        }
    }

    private func keep(_ header: pcap_pkthdr, data: UnsafePointer<UInt8>) {
        let second = header.ts.tv_sec
        let recordHeader = [UInt32(truncatingIfNeeded: second), UInt32(header.ts.tv_usec), header.caplen, header.len]
        state.withLock { state in
            let lastPieceBytes = state.pieces.last?.bytes.count ?? 0
            if state.pieces.last?.second != second || lastPieceBytes >= Self.pieceBytes {
                state.pieces.append(Piece(second: second))
                state.drop(before: second - seconds)
            }
            let last = state.pieces.count - 1
            recordHeader.withUnsafeBytes { state.pieces[last].bytes.append(contentsOf: $0) }
            state.pieces[last].bytes.append(contentsOf: UnsafeBufferPointer(start: data, count: Int(header.caplen)))
            state.size += 16 + Int(header.caplen)
        }
    }
}

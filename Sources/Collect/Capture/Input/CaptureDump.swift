import CPcap
import Glibc
import Platform
import SystemPackage

/// A capture file that is written while packets are read.
///
/// Only its owner may read it: captures hold passwords and data.
struct CaptureDump {
    private var dumper: OpaquePointer?

    /// A new file that only its owner may read.
    static func create(_ path: String) throws(CaptureError) -> CInt {
        do {
            return try SafeFile.create(path)
        } catch {
            throw CaptureError(
                .unopenable,
                description: error as? Errno == .fileExists
                    ? "\(path) already exists. Choose another file name"
                    : "\(path) can't be written: \(error)"
            )
        }
    }

    init(_ path: String, handle: OpaquePointer) throws(CaptureError) {
        let descriptor = try Self.create(path)
        guard let file = fdopen(descriptor, "w"), let dumper = pcap_dump_fopen(handle, file) else {
            Glibc.close(descriptor)
            throw CaptureError(
                .unopenable,
                description: "\(path) can't be written: \(String(cString: pcap_geterr(handle)))"
            )
        }
        self.dumper = dumper
    }

    func write(_ header: UnsafeMutablePointer<pcap_pkthdr>, data: UnsafePointer<UInt8>) {
        guard let dumper else { return }
        pcap_dump(UnsafeMutableRawPointer(dumper).assumingMemoryBound(to: UInt8.self), header, data)
    }

    /// Closes the file; returns the error message if a write failed, for example on a full disk.
    mutating func close() -> String? {
        guard let dumper else { return nil }
        let isComplete = pcap_dump_flush(dumper) == 0 && ferror(pcap_dump_file(dumper)) == 0
        let reason = isComplete ? nil : Errno(rawValue: errno).description
        pcap_dump_close(dumper)
        self.dumper = nil
        return reason
    }
}

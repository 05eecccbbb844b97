import CPcap

/// libpcap, which is loaded only when an interface is listened on or packets are filtered.
package enum PcapLibrary {
    /// Its version string, such as `libpcap version 1.10.3 (…)`; nil where it is not installed.
    package static var version: String? { pcap_lib_version().map { String(cString: $0) } }

    static func require(for purpose: String) throws(CaptureError) {
        guard rcdoctor_pcap_is_there() == 0 else { return }
        throw CaptureError(
            .unopenable,
            description:
                "\(purpose) requires libpcap, which is not installed: apt-get install libpcap0.8 "
                + "(libpcap on other distributions). Capture files can be read without it."
        )
    }
}

/// What the sessions of all connections have recorded so far.
struct TrafficRecords: ~Copyable {
    /// The time of the first TCP packet, in nanoseconds since 1970.
    var start: UInt64 = 0
    var flows = FlowRecords()
    var outages = OutageRecords()
    var clients: ClientRecords
    var replication = ReplicationRecords()
    var bus = BusRecords()
    var timing = TimingRecords()
    /// Nil unless the requests are listed.
    let listing: RequestListing?

    init(keepsUserData: Bool, listing: RequestListing?) {
        clients = ClientRecords(keepsUserData: keepsUserData)
        self.listing = listing
    }
}

/// Where a capture begins, and what its files are called.
struct CaptureOrigin {
    /// Time of the first packet.
    let start: UInt64
    let files: [String]

    /// Seconds from the first packet.
    func seconds(_ time: UInt64) -> Double { CaptureTime.seconds(from: start, to: time) }

    func file(_ number: Int32) -> String { files.indices.contains(Int(number)) ? files[Int(number)] : "" }
}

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

    /// Offers the request that was just read to the listing.
    @inline(never)
    mutating func list(
        _ pending: inout PendingRequest,
        bytes: UnsafeRawPointer,
        on connection: ListedRequest.Connection,
        stream: UInt32
    ) {
        let command = pending.command
        let size = Int(pending.size)
        let request = ListedRequest(
            connection: connection,
            stream: Int(stream),
            command: clients.name(command),
            database: pending.database.map(Int.init),
            time: pending.time,
            frame: Int(pending.frame)
        )
        pending.listingNumber = listing?.begin(request) { clients.keys(of: command, bytes: bytes, size: size) }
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

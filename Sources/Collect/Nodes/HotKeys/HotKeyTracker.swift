import ClusterModel
import Foundation
import Keyspace
import Platform
import RESP
import Samples
import ServerConnection

/// Starts and ends the HOTKEYS tracking of one node, without disturbing the tracking of another client.
///
/// A server has one tracking for all clients, and records no owner. HOTKEYS START fails while a tracking runs, but
/// discards the results of one that has ended (Redis 8.6.2 and 8.8.0). A tracking is identified by its start time.
struct HotKeyTracker: Sendable {
    typealias Obstacle = HotKeyReport.Obstacle

    /// A reply to HOTKEYS GET.
    struct Tracking: Sendable {
        /// Unix time in milliseconds, by the server's clock.
        let start: Int64
        let elapsed: Duration
        let isActive: Bool
        let keys: [HotKeyReport.Metric: [HotKeyReport.Key]]

        /// Nil if the server has no tracking.
        init?(_ reply: RESPValue) throws(Obstacle) {
            if reply.isNull { return nil }
            guard let fields = reply.array?.first, let start = fields["collection-start-time-unix-ms"]?.integer else {
                throw .failed(reason: "HOTKEYS GET: \(KeyPage.code(of: reply))")
            }
            func ranking(_ field: String, total: String) -> [HotKeyReport.Key] {
                (fields[field]?.pairs ?? []).compactMap { pair in
                    guard let name = pair.key.bytes, let amount = pair.value.integer, amount > 0 else { return nil }
                    return HotKeyReport.Key(
                        name: KeyName(name),
                        slot: HashSlot.of(key: name),
                        amount: Int(amount),
                        nodeTotal: fields[total]?.integer.map { Int($0) }
                    )
                }
            }
            self.start = start
            elapsed = .milliseconds(fields["collection-duration-ms"]?.integer ?? 0)
            isActive = fields["tracking-active"]?.integer != 0
            keys = [
                .cpuMicroseconds: ranking("by-cpu-time-us", total: "all-commands-all-slots-us"),
                .networkBytes: ranking("by-net-bytes", total: "net-bytes-all-commands-all-slots"),
            ]
        }
    }

    /// The largest COUNT that the server accepts.
    private static let maxCount = 64
    /// How much longer than the measurement the server tracks, if rcdoctor does not stop the tracking.
    private static let graceSeconds = 2
    private static let get = RESPCommand("HOTKEYS", "GET")

    let node: NodeSample
    let access: ClusterAccess
    /// The length of the measurement.
    let duration: Duration

    private var limitSeconds: Int { Int((duration.milliseconds / 1000).rounded(.up)) + Self.graceSeconds }

    /// Starts a tracking that the server ends by itself, and returns its start time.
    func start(count: Int) async throws(Obstacle) -> Int64 {
        let version = node.info.flatMap { ServerVersion(info: $0) }
        guard let version, version.flavour != .valkey, version.number >= 80_600 else {
            throw .noHotkeysCommand(server: version?.description ?? "?")
        }
        return try await withConnection { connection throws(Obstacle) in
            if let earlier = try Tracking(await send([Self.get], over: connection)) {
                if earlier.isActive { throw .otherTrackingRuns }
                if earlier.start != recordedStart { throw .otherResultsKept }
            }
            let start = RESPCommand(
                "HOTKEYS",
                arguments: ["START", "METRICS", "2", "CPU", "NET"]
                    + ["COUNT", .number(min(count, Self.maxCount)), "DURATION", .number(limitSeconds)]
            )
            guard let own = try Tracking(await send([start, Self.get], over: connection)) else { throw .trackingLost }
            record(start: own.start)
            return own.start
        }
    }

    /// Returns the results of the tracking with this start time, and removes that tracking from the server.
    func finish(startedAt start: Int64) async throws(Obstacle) -> Tracking {
        try await withConnection { connection throws(Obstacle) in
            guard let own = try Tracking(await send([Self.get], over: connection)), own.start == start else {
                throw .trackingLost
            }
            // Shortly before its limit, the tracking could end, and STOP could hit the next client's tracking.
            // RESET is always safe, because the server rejects it while a tracking runs.
            let needsStop = own.isActive && own.elapsed < .seconds(limitSeconds) - .milliseconds(500)
            let cleanup = (needsStop ? [RESPCommand("HOTKEYS", "STOP")] : []) + [RESPCommand("HOTKEYS", "RESET")]
            // If the cleanup fails, the server ends the tracking, and the record lets a later run replace it.
            if (try? await send(cleanup, over: connection)) != nil, let recordPath { unlink(recordPath) }
            return own
        }
    }

    // MARK: The record of a tracking

    private static var recordDirectory: URL? { StateDirectory.url()?.appending(path: "hotkeys") }

    /// The file with the start time of rcdoctor's tracking, by which a run recognizes the results of a killed run.
    private var recordPath: String? {
        guard let directory = Self.recordDirectory, let id = node.id else { return nil }
        return directory.appending(path: id.text).path
    }

    private var recordedStart: Int64? {
        guard let recordPath, let contents = try? SafeFile.read(recordPath) else { return nil }
        return Int64(String(decoding: contents.data, as: UTF8.self))
    }

    /// Without a record, a later run only leaves the results alone, so a failure is not reported.
    private func record(start: Int64) {
        guard let directory = Self.recordDirectory, let recordPath else { return }
        guard (try? StateDirectory.create(directory)) != nil else { return }
        try? SafeFile.writeCache(Data(String(start).utf8), to: recordPath)
    }

    // MARK: Connections

    private func withConnection<Value>(
        _ body: (ServerConnection) async throws(Obstacle) -> Value
    ) async throws(Obstacle) -> Value {
        let connection: ServerConnection
        do {
            connection = try await KeyReader.connect(to: node, access: access).connection
        } catch {
            throw .failed(reason: error.reason)
        }
        do throws(Obstacle) {
            let value = try await body(connection)
            await connection.close()
            return value
        } catch {
            await connection.close()
            throw error
        }
    }

    /// Returns the last reply, unless the server rejects a command.
    private func send(_ commands: [RESPCommand], over connection: ServerConnection) async throws(Obstacle) -> RESPValue
    {
        let replies: [RESPValue]
        do {
            let deadline = access.clock.now + access.timeout
            replies = try await connection.send(commands, deadline: deadline, permission: .trackHotKeys)
        } catch {
            throw .failed(reason: KeyReader.ReadError(error).reason)
        }
        guard let error = replies.lazy.compactMap(\.error).first else { return replies.last ?? .null }
        if error.code == "NOPERM" { throw .hotkeysDenied }
        if error.text.contains("unknown command") { throw .hotkeysDisabled }
        if error.text.contains("in progress") { throw .otherTrackingRuns }
        throw .failed(reason: "HOTKEYS: \(KeyPage.code(of: .error(error)))")
    }
}

import ClusterModel
import Foundation
import Keyspace
import Platform
import RESP
import Samples
import ServerConnection

/// Lists and measures the keys of one server, page by page, within a share of the server's time.
struct KeyReader {
    /// Why no more can be read; the text holds no key name.
    struct ReadError: Error {
        let reason: String
        /// The command that the server refused, if that is the reason.
        var refused: String?
    }

    /// Generous, so that a fork or a slow script does not abort a long read.
    private static let timeout = Duration.seconds(10)
    /// Caps the throttling delay; a reply slow enough to exceed it was delayed by other clients.
    private static let longestPause = Duration.seconds(5)

    let connection: ServerConnection
    /// Percent of the server's time.
    private let maxLoad: Int
    private let deadline: ContinuousClock.Instant?
    /// The part of each round trip that is spent on the network.
    private var latency = Duration.zero
    private var nextStart: ContinuousClock.Instant
    private var database = 0
    /// Nil after the last page.
    private var cursor: String?
    private var prefetched: Task<Result<[RESPValue], ReadError>, Never>?
    /// The error code of each query that the server refused; these are not sent again.
    private(set) var refused: [KeyPage.Question: String] = [:]

    init(_ connection: ServerConnection, maxLoad: Int = 100, deadline: ContinuousClock.Instant? = nil) {
        self.connection = connection
        self.maxLoad = maxLoad
        self.deadline = deadline
        nextStart = connection.clock.now
    }

    /// Connects to a node and authenticates; the caller must close the connection.
    static func connect(to node: NodeSample, access: ClusterAccess, maxLoad: Int = 100) async throws(ReadError)
        -> KeyReader
    {
        let connection: ServerConnection
        do {
            connection = try await access.connect(to: node.endpoint, deadline: access.clock.now + access.timeout)
        } catch {
            throw ReadError(error)
        }
        var reader = KeyReader(connection, maxLoad: maxLoad)
        // A connection that fails is closed already.
        _ = try await reader.send(access.authentication(for: node.endpoint))
        return reader
    }

    /// Connects to a master or replica, and prepares to read its keys; the caller must close the connection.
    static func open(_ node: NodeSample, access: ClusterAccess, maxLoad: Int) async throws(ReadError) -> KeyReader {
        var reader = try await connect(to: node, access: access, maxLoad: maxLoad)
        do throws(ReadError) {
            if node.nodes?.myself?.isReplica == true {
                let reply = try await reader.send(RESPCommand("READONLY"))
                guard reply.isOK else { throw ReadError(reason: "READONLY: \(KeyPage.code(of: reply))") }
            }
            if maxLoad < 100 { try await reader.measureLatency() }
        } catch {
            await reader.connection.close()
            throw error
        }
        return reader
    }

    /// Measures the network round trip, so that throttling does not count it as server time.
    mutating func measureLatency() async throws(ReadError) {
        var shortest = Self.timeout
        for _ in 0..<3 {
            let start = connection.clock.now
            _ = try await send(RESPCommand("PING"))
            shortest = min(shortest, connection.clock.now - start)
        }
        // Part of the round trip is server time, spent in system calls.
        latency = max(.zero, shortest - .microseconds(100))
    }

    /// Starts at the first page of a database.
    mutating func select(_ database: Int) async throws(ReadError) {
        cursor = "0"
        prefetched = nil
        guard database != self.database else { return }
        let reply = try await send(RESPCommand("SELECT", .number(database)))
        guard reply.isOK else { throw ReadError(reason: "SELECT: \(KeyPage.code(of: reply))", refused: "SELECT") }
        self.database = database
    }

    /// Nil after the last page.
    mutating func nextPage() async throws(ReadError) -> KeyPage? {
        guard var position = cursor else { return nil }
        let replies: [RESPValue]
        if let prefetched {
            let result = await withTaskCancellationHandler {
                await prefetched.value
            } onCancel: {
                prefetched.cancel()
            }
            replies = try result.get()
        } else {
            replies = try await sendThrottled(scan(position))
        }
        guard let page = KeyPage(replies.first ?? .null, database: database, cursor: &position) else {
            throw ReadError(reason: "SCAN: \(KeyPage.code(of: replies.first ?? .null))", refused: "SCAN")
        }
        cursor = position == "0" ? nil : position
        prefetched = nil
        // Without a limit, the server lists the next page while the commands for this one are encoded.
        if let cursor, maxLoad == 100, deadline == nil {
            prefetched = Task { [connection, batch = scan(cursor)] in
                await Self.result(of: batch, over: connection, until: connection.clock.now + Self.timeout)
            }
        }
        return page
    }

    /// Other clients wait while the server works on a page: 250 keys take it well under a millisecond.
    private func scan(_ cursor: String) -> RESPKeyBatch {
        let count = maxLoad > 50 ? "1000" : "250"
        var batch = RESPKeyBatch()
        batch.append(RESPCommand("SCAN", .text(cursor), "COUNT"), forEach: [Array(count.utf8)])
        return batch
    }

    mutating func ask(_ questions: [KeyPage.Question], about page: inout KeyPage) async throws(ReadError) {
        let allowed = questions.filter { refused[$0] == nil }
        let replies = try await sendThrottled(page.batch(allowed))
        page.consume(replies, to: allowed, at: Int(Date().timeIntervalSince1970 * 1000))
        for question in allowed { refused[question] = page.refusedQuestions[question] }
    }

    /// A measurement in progress, which yields the page and the updated reader.
    typealias Pending = Task<Result<(KeyPage, KeyReader), ReadError>, Never>

    /// Starts a task that sends the rounds of queries in order; pass it to `finish` to get the page.
    func start(_ rounds: [[KeyPage.Question]], about page: KeyPage) -> Pending {
        Task {
            var reader = self
            var page = page
            do throws(ReadError) {
                for questions in rounds { try await reader.ask(questions, about: &page) }
                return .success((page, reader))
            } catch {
                return .failure(error)
            }
        }
    }

    mutating func finish(_ pending: Pending) async throws(ReadError) -> KeyPage {
        let result = await withTaskCancellationHandler {
            await pending.value
        } onCancel: {
            pending.cancel()
        }
        let (page, reader) = try result.get()
        refused.merge(reader.refused) { $1 }
        nextStart = max(nextStart, reader.nextStart)
        return page
    }

    mutating func send(_ command: RESPCommand) async throws(ReadError) -> RESPValue {
        try await send([command]).first ?? .null
    }

    mutating func send(_ commands: [RESPCommand]) async throws(ReadError) -> [RESPValue] {
        do {
            return try await connection.send(commands, deadline: deadline ?? connection.clock.now + Self.timeout)
        } catch {
            throw ReadError(error)
        }
    }

    /// Sends a batch, after waiting long enough to keep the server's load within `maxLoad`.
    private mutating func sendThrottled(_ batch: RESPKeyBatch) async throws(ReadError) -> [RESPValue] {
        guard batch.count > 0 else { return [] }
        if nextStart > connection.clock.now { await connection.clock.wait(until: nextStart) }
        let start = connection.clock.now
        defer {
            nextStart =
                start + min(max(.zero, connection.clock.now - start - latency) * 100 / maxLoad, Self.longestPause)
        }
        return try await Self.result(of: batch, over: connection, until: deadline ?? start + Self.timeout).get()
    }

    private static func result(
        of batch: RESPKeyBatch,
        over connection: ServerConnection,
        until deadline: ContinuousClock.Instant
    ) async -> Result<[RESPValue], ReadError> {
        do {
            return .success(try await connection.send(batch, deadline: deadline))
        } catch {
            return .failure(ReadError(error))
        }
    }
}

extension KeyReader.ReadError {
    /// Omits the server's last reply, which may contain a key name.
    init(_ error: ConnectionError) {
        switch error.kind {
        case .replyTimedOut: reason = "the request timed out"
        case .closedByPeer: reason = "the connection was closed"
        case .protocolViolation, .tooMuchData: reason = "a reply was invalid or too large"
        default: reason = error.description
        }
    }
}

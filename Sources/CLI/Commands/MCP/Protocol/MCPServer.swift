package import Foundation
import Localization
import Platform
import Reports
import Synchronization

/// A Model Context Protocol server on standard input and output, with one JSON-RPC message per line.
///
/// Source: the specification at modelcontextprotocol.io. Revision 2026-07-28 names its version in each request;
/// earlier ones begin with `initialize`. Tools run one at a time, so that a client can't multiply the load on a cluster.
package final class MCPServer: Sendable {
    private struct State {
        var isInitialized = false
        /// Calls that were neither answered nor cancelled, by request ID.
        var calls: [JSONValue: Task<Void, Never>] = [:]
        var last: Task<Void, Never>?
        var acceptsBatches = false
    }

    /// Where the responses to one line go.
    private typealias Responder = @Sendable (JSONValue) -> Void

    private struct RequestError: Error {
        let code: Int
        let message: String
        var data: JSONValue?
    }

    private static let currentRevision = "2026-07-28"
    private static let revisionWithBatches = "2025-03-26"
    /// Newest first.
    private static let earlierRevisions = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"]
    private static let prefix = "io.modelcontextprotocol/"
    /// The maximum length of a request in bytes.
    private static let maxLine = 4 << 20

    private let tools: [MCPTool]
    private let instructions: String
    private let info: JSONValue
    private let write: @Sendable (Data) -> Void
    private let language = Language.current
    private let state = Mutex(State())

    /// - Parameter write: sends one line to the client.
    package init(tools: [MCPTool], instructions: String, version: String, write: @escaping @Sendable (Data) -> Void) {
        info = ["name": "rcdoctor", "version": .string(version)]
        self.write = write
        self.tools = tools
        self.instructions = instructions
    }

    /// Returns at the end of input, once all calls are answered.
    package func run() async {
        await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                // A new thread does not inherit task-local values, and the tools' tasks are started from this one.
                Language.$current.withValue(self.language) { self.readRequests() }
                continuation.resume()
            }
        }
        await state.withLock(\.last)?.value
    }

    private func readRequests() {
        var line = Data()
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = read(STDIN_FILENO, &buffer, buffer.count)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return consume(line) }
            let pieces = buffer[..<count].split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            for (index, piece) in pieces.enumerated() {
                if index > 0 {
                    consume(line)
                    line = Data()
                }
                if line.count <= Self.maxLine { line += piece }
            }
        }
    }

    private func consume(_ line: Data) {
        guard line.contains(where: { $0 > UInt8(ascii: " ") }) else { return }
        guard line.count <= Self.maxLine, let message = try? JSONDecoder().decode(JSONValue.self, from: line) else {
            let error = RequestError(code: -32700, message: "Send one JSON message per line, of at most 4 MB.")
            return send(Self.response(to: .null, error: error))
        }
        if case .array(let batch) = message, !batch.isEmpty, state.withLock(\.acceptsBatches) {
            consume(batch: batch)
        } else {
            consume(message, respond: send)
        }
    }

    /// Sends all responses as one array, after the last tool has run.
    private func consume(batch: [JSONValue]) {
        final class Responses: Sendable { let all = Mutex<[JSONValue]>([]) }
        let responses = Responses()
        for message in batch { consume(message) { response in responses.all.withLock { $0.append(response) } } }
        state.withLock { state in
            state.last = Task { [earlier = state.last] in
                await earlier?.value
                let all = responses.all.withLock(\.self)
                if !all.isEmpty { self.send(.array(all)) }
            }
        }
    }

    private func consume(_ message: JSONValue, respond: @escaping Responder) {
        guard let method = message["method"]?.string else {
            // Ignore responses: this server sends no requests.
            if message["result"] != nil || message["error"] != nil { return }
            let error = RequestError(code: -32600, message: "This is not a JSON-RPC request.")
            return respond(Self.response(to: message["id"] ?? .null, error: error))
        }
        let parameters = message["params"] ?? [:]
        guard let id = message["id"] else {
            guard method == "notifications/cancelled", let id = parameters["requestId"] else { return }
            state.withLock { $0.calls.removeValue(forKey: id) }?.cancel()
            return
        }
        do {
            try serve(method, parameters: parameters, id: id) { respond(["jsonrpc": "2.0", "id": id, "result": $0]) }
        } catch {
            respond(Self.response(to: id, error: error))
        }
    }

    private func serve(_ method: String, parameters: JSONValue, id: JSONValue, succeed: @escaping Responder)
        throws(RequestError)
    {
        let offer: [String: JSONValue] = ["capabilities": ["tools": [:]], "instructions": .string(instructions)]
        if method == "initialize" {
            let version =
                Self.earlierRevisions.first { $0 == parameters["protocolVersion"]?.string } ?? Self.earlierRevisions[0]
            state.withLock {
                $0.isInitialized = true
                $0.acceptsBatches = version == Self.revisionWithBatches
            }
            return succeed(.object(offer.merging(["protocolVersion": .string(version), "serverInfo": info]) { $1 }))
        }
        if method == "ping" { return succeed([:]) }
        let common = try commonMembers(for: parameters["_meta"])
        // The results are constant while the server runs, but private because they name its targets.
        let cache: [String: JSONValue] = common.isEmpty ? [:] : ["ttlMs": 60_000, "cacheScope": "private"]
        var result = common.merging(cache) { $1 }
        switch method {
        case "server/discover":
            result.merge(offer) { $1 }
            result["supportedVersions"] = .strings([Self.currentRevision])
        case "tools/list": result["tools"] = .array(tools.map(\.description))
        case "tools/call": return try call(parameters, id: id, common: common, succeed: succeed)
        default: throw RequestError(code: -32601, message: "There is no such method; this server has only tools.")
        }
        succeed(.object(result))
    }

    /// The members that the request's protocol revision requires in a result; throws for an unknown revision.
    private func commonMembers(for meta: JSONValue?) throws(RequestError) -> [String: JSONValue] {
        let version = meta?[Self.prefix + "protocolVersion"]?.string
        if version == nil, state.withLock(\.isInitialized) { return [:] }
        if let version, version != Self.currentRevision {
            let data: JSONValue = ["supported": .strings([Self.currentRevision]), "requested": .string(version)]
            throw RequestError(
                code: -32022,
                message: "Unsupported protocol version. Earlier ones need initialize.",
                data: data
            )
        }
        guard version != nil, meta?[Self.prefix + "clientCapabilities"] != nil else {
            throw RequestError(
                code: -32602,
                message: "_meta needs \(Self.prefix)protocolVersion and \(Self.prefix)clientCapabilities; "
                    + "or send initialize first."
            )
        }
        return ["resultType": "complete", "_meta": [Self.prefix + "serverInfo": info]]
    }

    private func call(_ parameters: JSONValue, id: JSONValue, common: [String: JSONValue], succeed: @escaping Responder)
        throws(RequestError)
    {
        guard let tool = tools.first(where: { $0.name == parameters["name"]?.string }) else {
            let names = tools.map(\.name).joined(separator: ", ")
            throw RequestError(code: -32602, message: "There is no such tool. Expected one of \(names).")
        }
        guard state.withLock({ $0.calls[id] == nil }) else {
            throw RequestError(code: -32600, message: "A request with this id is still running.")
        }
        state.withLock { state in
            state.last = Task { [earlier = state.last] in
                await earlier?.value
                guard !Task.isCancelled else { return }
                let (text, isError) = await tool.answer(parameters["arguments"] ?? [:])
                guard !Task.isCancelled, self.state.withLock({ $0.calls.removeValue(forKey: id) }) != nil else {
                    return
                }
                var result = common
                result["content"] = .array([["type": "text", "text": .string(text)]])
                result["isError"] = .bool(isError)
                succeed(.object(result))
            }
            state.calls[id] = state.last
        }
    }

    private static func response(to id: JSONValue, error: RequestError) -> JSONValue {
        var members: [String: JSONValue] = ["code": .integer(error.code), "message": .string(error.message)]
        members["data"] = error.data
        return ["jsonrpc": "2.0", "id": id, "error": .object(members)]
    }

    private func send(_ message: JSONValue) {
        let line = withWarningOnFailure("a reply can't be written as JSON") { try JSONText.line(message) }
        guard let line else { return }
        // Two threads answer, and their lines must not mix.
        state.withLock { _ in write(line) }
    }
}

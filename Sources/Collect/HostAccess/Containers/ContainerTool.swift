import Foundation
import Platform

/// Why Kubernetes or Docker could not be queried; a sentence that says what is needed.
package struct ContainerError: Error, CustomStringConvertible, Sendable {
    package let description: String
    /// Whether this is a usage error: the operator must choose among several sets of servers.
    package var isUsage = false

    package init(_ description: String, isUsage: Bool = false) {
        self.description = description
        self.isUsage = isUsage
    }

    /// Why no shell could be started in a container, from the error output of `kubectl exec` or `docker exec`.
    package init(ofShell message: String) {
        let isMissing = message.contains("executable file not found") || message.contains("failed to start exec")
        self.init(
            isMissing ? "the container image has no sh." : ContainerTool.failureMessage(of: "exec", errors: message)
        )
    }
}

/// Calls of kubectl and docker.
enum ContainerTool {
    private static let timeout: Duration = .seconds(30)

    /// Throws only if the tool can't be started.
    static func run(_ command: [String], joinsErrors: Bool = false, timeout: Duration = timeout)
        async throws(ContainerError)
        -> ExternalProgram.Result
    {
        do {
            return try await ExternalProgram(
                command,
                output: joinsErrors ? .combined : .separate,
                timeout: timeout
            ).run()
        } catch {
            throw ContainerError("\(command[0]) can't be started (\(error)). Install it, or add its directory to PATH.")
        }
    }

    /// The output of a call that succeeds.
    static func output(of command: [String], timeout: Duration = timeout) async throws(ContainerError) -> [UInt8] {
        let result = try await run(command, timeout: timeout)
        guard result.status == 0 else { throw error(command[0], result: result, timeout: timeout) }
        return result.output
    }

    static func error(_ executable: String, result: ExternalProgram.Result, timeout: Duration = timeout)
        -> ContainerError
    {
        guard result.status != nil else {
            return ContainerError(
                "\(executable) did not respond within \(timeout.components.seconds) s. Check its context and your network."
            )
        }
        return ContainerError(failureMessage(of: executable, errors: result.errors))
    }

    /// Turns the last line of a tool's error output into a message with advice.
    static func failureMessage(of executable: String, errors: String) -> String {
        let line =
            errors.split(whereSeparator: \.isNewline).last { !$0.hasPrefix("command terminated") }
            ?? "the command failed"
        if let denied = line.firstMatch(of: /cannot (\w+) resource "([\w\/]+)"/) {
            let place = line.firstMatch(of: /in the namespace "([^"]+)"/).map { " in the namespace \($0.1)" } ?? ""
            return "your Kubernetes user needs permission to \(denied.1) \(denied.2)\(place)."
        }
        let advice =
            if line.contains("context") {
                " Choose one with --context; \(executable == "docker" ? "docker context ls" : "kubectl config get-contexts") lists them."
            } else if line.contains("docker.sock") && line.contains("permission denied") {
                " Run rcdoctor as a member of the docker group."
            } else { "" }
        let excerpt = line.prefix(400)
        return "\(executable): \(excerpt)\(excerpt.hasSuffix(".") || excerpt.hasSuffix("?") ? "" : ".")\(advice)"
    }

    static func decode<Value: Decodable>(
        _ type: Value.Type,
        bytes: [UInt8],
        from executable: String,
        with decoder: JSONDecoder = JSONDecoder()
    ) throws(ContainerError) -> Value {
        do {
            return try decoder.decode(type, from: Data(bytes))
        } catch {
            // The error of the decoder may quote a password.
            throw ContainerError(
                "\(executable) printed JSON that rcdoctor can't parse. Please report this with the \(executable) version."
            )
        }
    }

    /// RFC 3339 in UTC, with any number of decimals; nil for Go's zero time.
    static func date(_ text: String?) -> Date? {
        guard let text, !text.hasPrefix("0001") else { return nil }
        return try? Date(text.prefix(19) + "Z", strategy: .iso8601)
    }
}

/// The containers with servers at one moment.
struct ContainerList: Sendable {
    var containers: [ServerContainer] = []
    /// The names of those that the operator has selected; nil without a selection.
    var selected: Set<String>?
    /// Nil in Docker, and if listing Services is forbidden.
    var services: [KubernetesService]?
    /// Pod or container names by IP address, including those of clients.
    var hostNames: [String: String] = [:]
    /// Messages about what could not be queried.
    var gaps: [String] = []
}

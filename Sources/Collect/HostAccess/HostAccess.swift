package import ClusterModel
import Platform

/// How a shell on the host of a node is reached.
package struct HostAccess: Sendable {
    package enum Transport: Sendable {
        /// With the operator's own configuration, keys and known hosts.
        case ssh(user: String?, config: String?)
        /// An executable and its arguments, in which `{host}` and `{port}` stand for those of the node.
        case command([String])
        /// With kubectl or docker, into the container that has the node's address.
        case containers(ContainerSet)
    }

    /// How many hosts are examined in parallel.
    package static let maxConcurrency = 16

    package let transport: Transport
    private let usesSudo: Bool
    /// Inactivity timeout; a slow host that keeps responding gets more time.
    package var timeout: Duration = .seconds(5)

    /// A shell on this host.
    package static let here = HostAccess(.command([]))

    package init(_ transport: Transport, usesSudo: Bool = false) {
        self.transport = transport
        self.usesSudo = usesSudo
    }

    package var containers: ContainerSet? {
        if case .containers(let set) = transport { set } else { nil }
    }

    /// The local command line that starts a shell on a node's host.
    ///
    /// Node addresses are untrusted: invalid ones are rejected, and no local shell parses the arguments.
    package func command(for node: Endpoint, routes: Routes) throws(ShellError) -> [String] {
        var host = node.host
        if case .tcp(let outside) = routes.address(of: node) { host = outside.host }
        guard Self.isHost(host) else { throw ShellError("the node's address is not a valid host name") }
        let shell = usesSudo ? ["sudo", "-n", "sh"] : ["sh"]
        switch transport {
        case .ssh(let user, let config):
            let options = [
                "BatchMode=yes", "ConnectTimeout=\(max(1, Int(timeout.milliseconds / 1000)))", "ForwardAgent=no",
                "ForwardX11=no", "ClearAllForwardings=yes", "PermitLocalCommand=no", "RemoteCommand=none",
                "RequestTTY=no", "LogLevel=ERROR",
            ]
            let own = (user.map { ["-l", $0] } ?? []) + (config.map { ["-F", $0] } ?? [])
            return ["ssh"] + options.flatMap { ["-o", $0] } + own + ["--", host] + shell
        case .command(let arguments):
            return arguments.map { word in
                word.replacing("{host}", with: host).replacing("{port}", with: "\(node.port)")
            } + shell
        case .containers(let set):
            guard let container = set.container(at: node) else {
                throw ShellError("no container has the node's address")
            }
            return container.execCommand() + shell
        }
    }

    /// The line that an operator types to run `line` on a node's host; nil if the address is not a valid host.
    ///
    /// - Parameter joining: quotes arguments for a shell.
    package func commandLine(_ line: String, on node: Endpoint, routes: Routes, joining: ([String]) -> String)
        -> String?
    {
        guard let command = try? command(for: node, routes: routes) else { return nil }
        guard case .ssh(let user, let config) = transport else {
            return joining(["printf", "%s", line]) + " | " + joining(command)
        }
        let options = (user.map { ["-l", $0] } ?? []) + (config.map { ["-F", $0] } ?? [])
        let host = command.drop { $0 != "--" }.dropFirst().prefix(1)
        return joining(["ssh"] + options + host + [usesSudo ? joining(["sudo", "sh", "-c", line]) : line])
    }

    /// Runs calls in sequence in a dedicated shell on a node's host.
    ///
    /// - Parameter functions: shell definitions of the called functions.
    ///
    /// - Returns: one reply per call, in order; a non-zero exit status is not an error.
    /// - Throws: `ShellError` if the shell can't be started, exits early, or times out.
    package func call(
        _ calls: [any ShellCall],
        functions: String = "",
        at node: Endpoint,
        routes: Routes,
        within: Duration
    ) async throws(ShellError) -> [ShellReply] {
        let transport = try command(for: node, routes: routes)
        return try await ShellSession.with(transport, within: within, silence: within) { session throws(ShellError) in
            try await session.ask(calls, functions: functions)
        }
    }

    /// An IP address or a host name, which never looks like an option.
    private static func isHost(_ text: String) -> Bool {
        let isPlain = text.utf8.allSatisfy { byte in
            (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte)
                || ".-_:%".utf8.contains(byte)
        }
        return isPlain && !text.isEmpty && text.utf8.count <= 255 && text.utf8.first != UInt8(ascii: "-")
    }
}

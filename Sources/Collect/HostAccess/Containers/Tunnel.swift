import ClusterModel
import Foundation
import Platform

/// A loopback port that leads to the server of one container.
///
/// In Kubernetes it uses `kubectl port-forward`, which needs nothing in the image but connects from loopback. Where
/// that fails, and in Docker, a shell in the container relays each connection.
actor Tunnel {
    /// Connects its standard streams to `$1:$2`.
    private static let relay = ShellScript.withoutComments(EmbeddedFiles.relay_sh)
    /// How long a failure is cached, so that the connections of one scan share one attempt.
    private static let retryAfter: Duration = .seconds(1)

    private let container: ServerContainer
    private let clock: any MonotonicClock
    private var forwarder: (executable: BackgroundProcess, port: Int)?
    /// The last output of the forwarder.
    private var forwarderOutput = ""
    /// The forwarder was refused, although the container runs.
    private var wasRefused = false
    private var listener: ProcessListener?
    private var failure: (way: ContainerSet.Reachability, time: ContinuousClock.Instant)?
    private var opening: Task<ContainerSet.Reachability, Never>?

    init(_ container: ServerContainer, clock: any MonotonicClock) {
        self.container = container
        self.clock = clock
    }

    deinit {
        forwarder?.executable.stop()
        listener?.stop()
    }

    /// How to connect to the server; opens the tunnel if necessary.
    func reachability() async -> ContainerSet.Reachability {
        if let opening { return await opening.value }
        if let port = forwardedPort() ?? listener?.port { return .tunnel(Endpoint(host: "127.0.0.1", port: port)) }
        if let failure, failure.time + Self.retryAfter > clock.now { return failure.way }
        let task = Task { await open() }
        opening = task
        let way = await task.value
        opening = nil
        if case .tunnel = way { failure = nil } else { failure = (way, clock.now) }
        return way
    }

    /// The forwarder's port while it runs; kubectl exits when the pod refuses a connection (seen with 1.34).
    private func forwardedPort() -> Int? {
        guard let forwarder else { return nil }
        let (text, hasEnded) = forwarder.executable.read()
        forwarderOutput = String((forwarderOutput + text).suffix(2000))
        wasRefused = forwarderOutput.contains("connection refused")
        guard hasEnded || wasRefused else { return forwarder.port }
        forwarder.executable.stop()
        self.forwarder = nil
        return nil
    }

    private func open() async -> ContainerSet.Reachability {
        var reason: String?
        if container.platform == .kubernetes, !wasRefused {
            do {
                return .tunnel(Endpoint(host: "127.0.0.1", port: try await forward()))
            } catch {
                reason = "\(error)"
            }
        }
        defer { wasRefused = false }
        do {
            return try await openRelay()
        } catch {
            return wasRefused ? .refused : .failed(reason ?? "\(error)")
        }
    }

    private func forward() async throws(ContainerError) -> Int {
        let arguments = ["port-forward", "--address", "127.0.0.1", "pod/\(container.name)", ":\(container.port)"]
        let executable: BackgroundProcess
        do {
            executable = try BackgroundProcess(container.tool + arguments)
        } catch {
            throw ContainerError("kubectl can't be started: \(error).")
        }
        forwarderOutput = ""
        let deadline = clock.now + .seconds(20)
        while clock.now < deadline {
            let (text, hasEnded) = executable.read()
            forwarderOutput += text
            if let port = forwarderOutput.firstMatch(of: /from 127\.0\.0\.1:(\d+)\s/).flatMap({ Int($0.1) }) {
                forwarder = (executable, port)
                return port
            }
            if hasEnded { break }
            // A cancelled task must not poll without a pause.
            await clock.waitUninterruptibly(for: .milliseconds(20))
        }
        executable.stop()
        throw ContainerError(
            forwarderOutput.isEmpty
                ? "kubectl port-forward did not respond within 20 s."
                : ContainerTool.failureMessage(of: "kubectl", errors: forwarderOutput)
        )
    }

    private func openRelay() async throws(ContainerError) -> ContainerSet.Reachability {
        let target = [container.endpoint.host, "\(container.port)"]
        let command = container.execCommand() + ["sh", "-c", Self.relay, "sh"] + target
        // QUIT makes the server close the connection; the sleep keeps the relay from closing it first.
        let script = #"{ printf 'QUIT\r\n'; sleep 0.2; } | sh -c "$0" sh "$@""#
        let trial = try await ContainerTool.run(
            container.execCommand() + ["sh", "-c", script, Self.relay] + target,
            joinsErrors: true
        )
        let text = String(decoding: trial.output, as: UTF8.self)
        if text.contains("Connection refused") { return .refused }
        if text.contains("not found") {
            throw ContainerError(
                """
                rcdoctor can't connect through this container, because that needs sh and either bash or nc in the \
                image. Publish the port, and specify it as HOST:PORT.
                """
            )
        }
        // The relay kills its reader with SIGTERM.
        guard trial.status == 0 || trial.status == 143 else {
            throw ContainerError(ContainerTool.failureMessage(of: command[0], errors: text))
        }
        do {
            let listener = try ProcessListener(command)
            self.listener = listener
            return .tunnel(Endpoint(host: "127.0.0.1", port: listener.port))
        } catch {
            throw ContainerError("cannot open a loopback port for forwarding: \(error).")
        }
    }
}

import ArgumentParser
import ClusterModel
import Foundation

/// Options for publishing a watch's results.
struct ServingFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Serve the live page, /metrics, /healthz and /api at this address, for example 127.0.0.1:9188.",
            valueName: "host:port"
        )
    )
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "File containing the access token. Required unless --listen is a loopback address.",
            valueName: "file"
        ),
        completion: .file()
    )
    var tokenFile: String?

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Send alerts to this Alertmanager, for example http://127.0.0.1:9093. Repeatable.",
            valueName: "url"
        )
    )
    var alertmanager: [String] = []

    @Option(
        help: ArgumentHelp(
            "Run this command on new events. It receives them as JSON lines on standard input.",
            valueName: "command"
        )
    )
    var onChange: String?

    /// Where to listen, and the token that clients need.
    func address() throws -> (endpoint: Endpoint, token: String?)? {
        guard let listen else { return nil }
        guard let endpoint = Endpoint(listen.hasPrefix(":") ? "127.0.0.1\(listen)" : listen) else {
            throw CommandError(.usage, "--listen '\(listen)': expected HOST:PORT, for example 127.0.0.1:9188")
        }
        let token = try tokenFile.map(Self.token)
        guard endpoint.isLoopback || token != nil else {
            throw CommandError(
                .usage,
                "--listen \(listen) is reachable from other hosts and requires an access token. Add --token-file FILE."
            )
        }
        return (endpoint, token)
    }

    private static func token(_ file: String) throws -> String {
        let text = try String(textFile: file, option: "--token-file")
        let token = text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard token.utf8.count >= 16 else {
            throw CommandError(
                .usage,
                "--token-file: \(file) contains fewer than 16 characters. Generate a token: openssl rand -hex 24"
            )
        }
        return token
    }
}

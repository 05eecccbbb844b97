import ClusterModel
import Foundation
package import Testing

/// Something that a test needs and a host may lack: a tool, a server, a privilege.
///
/// `.ci/tools` and `.ci/servers` install them, and name those that they can't.
package struct Requirement: Sendable {
    package let name: String
    /// Where it is on this host; nil if it is missing.
    private let place: String?

    package static let chromium = executable("chromium", "chromium-browser", "google-chrome")
    package static let compiler = executable("cc", "clang", "gcc")
    package static let editcap = executable("editcap")
    package static let fish = executable("fish")
    package static let ip = executable("ip")
    package static let man = executable("man")
    package static let mandoc = executable("mandoc")
    package static let nft = executable("nft")
    package static let promtool = executable("promtool")
    package static let ss = executable("ss")
    package static let sshd = executable("sshd")
    package static let tshark = executable("tshark")
    package static let zsh = executable("zsh")
    package static let zstd = executable("zstd")

    package static let debianServer = Requirement(
        name: "the changelog of the package redis-tools",
        place: ["/usr/share/doc/redis-tools/changelog.Debian.gz"].first { access($0, R_OK) == 0 }
    )

    /// Root, and in a container the capability that namespaces and mounts take.
    package static let root = Requirement(name: "root with CAP_SYS_ADMIN", place: isAdministrator ? "/" : nil)

    package static func server(_ server: ServerExecutable) -> Requirement {
        Requirement(name: server.name, place: server.isHere ? server.path : nil)
    }

    /// The path of the executable.
    package var path: String {
        get throws {
            guard TestLevel.current != .quick else {
                throw TestError("`make test` installs no further tools: leave this test to `make integration`")
            }
            guard let place else {
                throw TestError("\(name) is missing; `.ci/tools` or the test's own target installs it")
            }
            return place
        }
    }

    fileprivate var isMet: Bool { place != nil }

    /// - Parameter others: what other distributions call it.
    private static func executable(_ name: String, _ others: String...) -> Requirement {
        let own = (try? ProjectDirectory.url().appending(path: ".build/tools/bin").path).map { [$0] } ?? []
        let path = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
        let places = ([name] + others).flatMap { name in (own + path + ["/usr/sbin", "/sbin"]).map { "\($0)/\(name)" } }
        return Requirement(name: name, place: places.first { access($0, X_OK) == 0 })
    }

    private static var isAdministrator: Bool {
        let status = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8)) ?? ""
        let mask = status.firstMatch(of: /CapEff:\s*([0-9a-f]+)/).flatMap { UInt64($0.1, radix: 16) } ?? 0
        // CAP_SYS_ADMIN in linux/capability.h.
        return geteuid() == 0 && mask & (1 << 21) != 0
    }
}

extension Trait where Self == ConditionTrait {
    /// Skips the test and names what is missing; with `CI=true` the test fails instead.
    package static func requires(_ requirements: Requirement...) -> Self {
        let missing = requirements.filter { !$0.isMet }
        return .enabled("missing: \(missing.map(\.name).joined(separator: ", "))") {
            // A suite is asked even if its level skips all its tests.
            guard TestLevel.current != .quick else { return true }
            if ProcessInfo.processInfo.environment["CI"] == "true" { _ = try missing.first?.path }
            return missing.isEmpty
        }
    }

    /// Skips the test unless this server was built from source; CI has only the packaged ones.
    package static func built(_ server: ServerExecutable) -> Self {
        .enabled(if: server.isHere, "needs \(server.name), built from source as CONTRIBUTING.md describes")
    }

    /// Skips the test if the server under test has this version or a later one, on which its fault can't be staged.
    ///
    /// - Parameter version: as `ServerVersion.number`.
    package static func server(before version: Int, because reason: String) -> Self {
        .enabled("needs an older server, because \(reason)") {
            TestServer.version(of: TestServer.executable).map { $0.number < version } ?? true
        }
    }

    /// Left to `make variants`.
    ///
    /// - Parameter test: what covers the same behaviour in `make test` or `make integration`.
    package static func variant(of test: String) -> Self {
        .enabled(
            if: SlowRun.current == .variants,
            "a variant of \(test), run by `make variants`"
        )
    }

    /// Left to this target of `make test-full`.
    package static func only(in run: SlowRun) -> Self {
        .enabled(if: SlowRun.current == run, "run by `make \(run.rawValue)`")
    }
}

/// Further cases of behaviour that is usually covered by one or two; `make variants` runs them all.
package enum Variants {
    package static func of<Case>(_ usual: [Case], more: @autoclosure () -> [Case]) -> [Case] {
        SlowRun.current == .variants ? usual + more() : usual
    }
}

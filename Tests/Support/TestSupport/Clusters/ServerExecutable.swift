import Foundation
import Testing

/// A server that `.ci/servers` installs.
package struct ServerExecutable: Sendable, CustomTestStringConvertible {
    package let name: String
    package let path: String

    package var testDescription: String { name }

    /// The path under the binary's own name, by which rcdoctor recognizes it as a server.
    package var realPath: String {
        let directory = URL(fileURLWithPath: path).deletingLastPathComponent()
        return directory.appending(path: name.hasPrefix("valkey") ? "bin/valkey-server" : "bin/redis-server").path
    }

    /// False where it could not be installed: `.ci/servers` has said so, and its tests are skipped.
    package var isHere: Bool { FileManager.default.isExecutableFile(atPath: path) }

    package static let redis62 = ServerExecutable("redis-6.2.6")
    package static let redis72 = ServerExecutable("redis-7.2.11")
    package static let redis86 = ServerExecutable("redis-8.6.2")
    package static let redis88 = ServerExecutable("redis-8.8.0")
    package static let valkey91 = ServerExecutable("valkey-9.1.0")
    /// Only for tests of upgrades, and therefore not among `others`.
    package static let valkey90 = ServerExecutable("valkey-9.0.3")

    /// No package has these yet; CONTRIBUTING.md says how to add them.
    package static let unpackaged = [redis810, redis812, valkey92]
    package static let redis810 = ServerExecutable("redis-8.10")
    package static let redis812 = ServerExecutable("redis-8.12")
    package static let valkey92 = ServerExecutable("valkey-9.2")

    /// All besides the system's own server.
    package static let others = [redis62, redis72, redis86, redis88, valkey91]
    package static let here = others.filter(\.isHere)
    /// The oldest, and the newest of each family.
    package static let sample = Variants.of([redis62, redis88, valkey91], more: [redis72, redis86]).filter(\.isHere)
    package static let absent = others.filter { !$0.isHere }

    private init(_ name: String) {
        let directory = try? ProjectDirectory.url().appending(path: ".build/servers").path
        self.name = name
        path = "\(directory ?? "")/\(name)/server"
    }
}

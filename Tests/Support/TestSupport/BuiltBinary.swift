import Foundation

/// The binaries of this build, next to the test bundle.
package enum BuiltBinary {
    /// The name of the binary from `Tests/DevTool`, which `make test` does not build.
    package static let developmentTool = "rcdoctor-dev"

    /// The absolute path.
    package static func path(of name: String = "rcdoctor") throws -> String {
        let bundle = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        let path = URL(filePath: bundle).deletingLastPathComponent().appending(path: name).path
        guard access(path, X_OK) == 0 else { throw TestError("no \(name) beside \(bundle); build it first") }
        return path
    }
}

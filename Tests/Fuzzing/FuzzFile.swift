import Foundation

/// An in-memory file, for readers that accept only files.
enum FuzzFile {
    static let url = URL(fileURLWithPath: "/dev/shm/rcdoctor-fuzz-\(getpid())")

    /// Runs the body on a file with these bytes, and removes it.
    static func with(_ bytes: [UInt8], _ body: (URL) -> Void) {
        guard (try? Data(bytes).write(to: url)) != nil else { fatalError("no room in /dev/shm") }
        body(url)
        unlink(url.path)
    }
}

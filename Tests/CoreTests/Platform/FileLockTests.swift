import Platform
import SystemPackage
import TestSupport
import Testing

@Suite struct FileLockTests {
    @Test("a lock that is held is refused each time, and a path that can't be written is an error")
    func held() throws {
        let directory = try TemporaryDirectory("lock")
        defer { directory.remove() }
        let lock = try #require(try FileLock.acquire(at: directory.file("lock")))
        defer { withExtendedLifetime(lock) {} }
        for _ in 1...2 { #expect(try FileLock.acquire(at: directory.file("lock")) == nil) }
        #expect(throws: Errno.self) { try FileLock.acquire(at: directory.file("missing/lock")) }
    }
}

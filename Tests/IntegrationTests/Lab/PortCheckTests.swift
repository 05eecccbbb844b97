import Foundation
import Glibc
import TestSupport
import Testing

@testable import Lab

@Suite(.scheduled) struct PortCheckTests {

    @Test func namesWhoHasThePort() throws {
        let port = try Ports.claim() + 10_000
        let listener = try listen(on: port)
        #expect(!PortCheck.isFree(port))
        #expect { try PortCheck.requireFree([port]) } throws: { "\($0)".contains("pid \(getpid())") }
        // A bus port counts as well.
        #expect(throws: LabError.self) { try PortCheck.requireFree([port - 10_000]) }
        // A child that another test is just starting holds a copy, which `close` alone would leave listening.
        shutdown(listener, Int32(SHUT_RDWR))
        close(listener)
        #expect(PortCheck.isFree(port))
    }

    @Test("with more listeners than fit into the first chunk of the kernel's table")
    func namesEveryHolder() throws {
        let ports = try (0..<6).flatMap { _ in try Ports.claim(10) }
        let listeners = try ports.map(listen)
        defer { for listener in listeners { close(listener) } }
        // The holder may also be a child that another test is just starting.
        #expect(ports.filter { PortUser.find($0) == nil } == [])
    }

    private func listen(on port: Int) throws -> Int32 {
        let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        // Connections of an earlier test may linger at a free port.
        var isOn: Int32 = 1
        setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        let bound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(listener, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        try #require(bound == 0 && Glibc.listen(listener, 1) == 0)
        return listener
    }
}

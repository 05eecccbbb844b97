import ClusterModel
import Foundation
import TestSupport
import Testing

@testable import DevTool
@testable import Lab

@Suite(.scheduled) struct LabStartTests {
    private func withLab(body: (Lab) async throws -> Void) async throws {
        try await TestCluster.withLab { try await body(Lab.open(LabDirectory($0.labDirectory.path))) }
    }

    @Test func faultNamesAreUnique() throws {
        #expect(Set(LabFaults.all.map(\.name)).count == LabFaults.all.count)
        #expect {
            try PracticeFaults.all.named("nonsense")
        } throws: { error in
            guard case .unknownFault("nonsense", let known) = error as? LabError else { return false }
            return known.contains("masterauth-missing")
        }
    }

    @Test func usesThePasswordOfAFaultWithoutPrintingIt() async throws {
        try await TestCluster.withLab { cluster in
            for fault in ["masterauth-missing", "masterauth-wrong"] {
                let steps = try await cluster.runLab("break", fault).output.split(separator: "\n").filter {
                    $0.hasPrefix("127.0.0.1:")
                }.joined()
                #expect(!steps.isEmpty)
                for password in [LabPassword.usual, LabPassword.other] { #expect(!steps.contains(password.reveal())) }
                let lab = try Lab.open(LabDirectory(cluster.labDirectory.path))
                #expect(try await LabKeys(LabCluster.read(lab)).write(50).good == 50)
                #expect(try await LabKeys(LabCluster.read(lab)).verify(50).good == 50)
            }
        }
    }

    @Test
    func livesAndLeavesNothingBehind() async throws {
        try await withLab { lab in
            let pids = lab.record.nodes.compactMap(\.pid)
            #expect(pids.count == 6)
            #expect(await lab.status().isHealthy)

            let again = try await Lab.start(in: lab.directory)
            #expect(again.started.isEmpty && again.resumed.isEmpty)
            await #expect(throws: LabError.self) {
                try await Lab.start(in: lab.directory, ports: LabPorts("21231-21236"))
            }

            for pid in pids { try checkLimits(pid) }

            try await lab.down()
            #expect(!lab.directory.exists)
            #expect(lab.ports.all.allSatisfy { lab.process($0) == nil && PortCheck.isFree($0) })
        }
    }

    @Test
    func startsWhatDiedAndWakesWhatIsFrozen() async throws {
        try await withLab { lab in
            let (dead, frozen) = (lab.ports.all[1], lab.ports.all[4])
            #expect(lab.signal(SIGKILL, port: dead))
            #expect(lab.signal(SIGSTOP, port: frozen))
            try await wait(for: "the server to exit") { lab.process(dead) == nil }
            let status = await lab.status()
            #expect(status[1].condition == .stopped)
            #expect(status[4].condition == .frozen)

            let start = try await Lab.start(in: lab.directory)
            #expect(start.started == [dead])
            #expect(start.resumed == [frozen])
            #expect(try await lab.waitUntilHealthy())
        }
    }

    @Test
    func endsAFrozenServerToo() async throws {
        try await withLab { lab in
            lab.signal(SIGSTOP, port: lab.ports.all[3])
            let ended = try await lab.down()
            #expect(ended == 6)
            #expect(lab.ports.all.allSatisfy { lab.process($0) == nil })
        }
    }

    @Test func saysWhyAServerDidNotStart() async throws {
        let parent = try TemporaryDirectory("lab")
        defer { parent.remove() }
        let directory = LabDirectory(parent.file("lab"))
        let ports = try Ports.claim(6).map(String.init).joined(separator: ",")
        await #expect {
            try await Lab.start(in: directory, ports: LabPorts(ports), server: "/bin/false")
        } throws: { "\($0)".contains("did not start") }
        // The remains still count as a lab, so that they can be removed.
        try await Lab.open(directory).down()
        #expect(!directory.exists)
    }

    /// No file beyond 64 MB, SIGXFSZ (signal 25) ignored, low priority.
    private func checkLimits(_ pid: Int32) throws {
        let limits = try String(contentsOfFile: "/proc/\(pid)/limits", encoding: .utf8)
        let size = try #require(limits.split(separator: "\n").first { $0.hasPrefix("Max file size") })
        #expect(size.contains("67108864"))
        let status = try String(contentsOfFile: "/proc/\(pid)/status", encoding: .utf8)
        let ignored = try #require(status.split(separator: "\n").first { $0.hasPrefix("SigIgn:") })
        let mask = try #require(ignored.split(separator: "\t").last.flatMap { UInt64($0, radix: 16) })
        #expect(mask & (1 << (SIGXFSZ - 1)) != 0)
        #expect(getpriority(__priority_which_t(PRIO_PROCESS.rawValue), id_t(pid)) >= 10)
        // Kernels that do not schedule by session lack the file.
        let session = try? String(contentsOfFile: "/proc/\(pid)/autogroup", encoding: .utf8)
        #expect(session?.hasSuffix("nice 0\n") != true)
    }
}

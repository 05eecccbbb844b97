import Foundation
import Lab

extension FaultStep {
    static func wait(_ seconds: Double) -> FaultStep {
        FaultStep { _ in try await Task.sleep(for: .seconds(seconds)) }
    }

    /// Freezes servers while other steps are done.
    static func freezeDuring(_ place: FaultTarget, steps: [FaultStep]) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) { run.cluster.freeze(member) }
            for step in steps { try await step.execute(&run) }
            for member in run.members(place) where run.lab.signal(SIGCONT, port: member.port) {
                run.cluster.reportAction("kill -CONT", on: member)
            }
        }
    }

    /// Kills servers as a crash would and waits until they have exited.
    static func stop(_ place: FaultTarget) -> FaultStep {
        FaultStep { run in
            run.cluster.crash(run.members(place))
            for member in run.members(place) { try await run.cluster.waitForExit(of: member) }
        }
    }

    /// Starts servers, waiting only briefly for one that `mayFail`; `prelude` is shell code that runs first.
    static func start(_ place: FaultTarget, prelude: String = "", mayFail: Bool = false) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                do {
                    try await run.lab.launch(member.port, prelude: run.fill(prelude))
                    try await run.lab.waitForAnswers([member.port], timeout: mayFail ? 2 : 15)
                } catch  where mayFail {
                    run.cluster.reportAction("does not start", on: member)
                    continue
                }
                run.cluster.reportAction("restarted", on: member)
            }
        }
    }

    /// Adds lines to the config file of stopped servers; the last duplicate directive wins.
    static func appendConfig(_ place: FaultTarget, _ lines: String...) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                try run.lab.backUpFile(member.port, name: "redis.conf")
                for line in lines {
                    let line = run.fill(line)
                    try LabFile.append(line + "\n", to: run.lab.directory.config(member.port))
                    run.cluster.reportAction("redis.conf: \(line)", on: member)
                }
            }
        }
    }

    /// Changes a text file in the directories of stopped servers.
    static func edit(
        _ place: FaultTarget,
        file: String,
        what: String,
        change: @escaping @Sendable (String, FaultRun) -> String
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let path = run.lab.directory.node(member.port) + "/" + file
                guard let data = FileManager.default.contents(atPath: path) else {
                    throw LabError.file(path: path, detail: "is missing")
                }
                try run.lab.backUpFile(member.port, name: file)
                try LabFile.write(change(String(decoding: data, as: UTF8.self), run), to: path)
                run.cluster.reportAction("\(file): \(what)", on: member)
            }
        }
    }

    /// Any work on the directory of a node.
    static func files(
        _ place: FaultTarget,
        what: String,
        work: @escaping @Sendable (String, FaultRun) throws -> Void
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                try work(run.lab.directory.node(member.port), run)
                run.cluster.reportAction(what, on: member)
            }
        }
    }

    /// Starts an additional empty server, which later steps address as `.extra`.
    static func extra(_ lines: String...) -> FaultStep {
        FaultStep { run in
            let member = try await run.lab.startExtra(lines: lines.map(run.fill))
            run.cluster.reportAction("started a new server", on: member)
            run.add(extra: member)
        }
    }
}

extension FaultStep {
    /// Lowers a limit of running servers; only the soft one, so that root is not needed to raise it again.
    static func limit(_ place: FaultTarget, name: ServerLimit, to value: Int) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                guard let process = run.lab.process(member.port), await name.set(process, to: value) else {
                    throw LabError.noEffect(fault: run.fault, expected: "a lower limit set by prlimit (util-linux)")
                }
                run.cluster.reportAction("prlimit --\(name.rawValue)=\(value):", on: member)
            }
        }
    }
}

extension [FaultStep] {
    /// Stops servers, applies the changes, and starts the servers again.
    static func restart(_ place: FaultTarget, _ change: FaultStep..., mayFail: Bool = false) -> [FaultStep] {
        [.stop(place)] + change + [.start(place, mayFail: mayFail)]
    }
}

extension LabCluster {
    /// Kills a server as a crash would, lets `change` do its work on the files, and starts it again.
    func restart(_ member: LabMember, change: (Lab) throws -> Void) async throws {
        crash([member])
        try await waitForExit(of: member)
        try change(lab)
        try await lab.launch(member.port)
        try await lab.waitForAnswers([member.port])
        reportAction("restarted", on: member)
    }

    func waitForExit(of member: LabMember) async throws {
        let deadline = ContinuousClock.now + .seconds(5)
        while let process = lab.process(member.port) {
            guard ContinuousClock.now < deadline else { throw LabError.didNotEnd(pid: process.pid) }
            try await Task.sleep(for: .milliseconds(20))
        }
    }
}

extension LabFile {
    static func append(_ text: String, to path: String) throws(LabError) {
        let old = FileManager.default.contents(atPath: path) ?? Data()
        try write(String(decoding: old, as: UTF8.self) + text, to: path)
    }

    /// All files below a directory.
    static func below(_ directory: String) -> [String] {
        (FileManager.default.enumerator(atPath: directory)?.compactMap { $0 as? String } ?? []).map {
            directory + "/" + $0
        }
    }
}

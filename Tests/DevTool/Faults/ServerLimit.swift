import Foundation
import Lab
import Platform

/// A limit of a running server, set by util-linux' prlimit: Glibc hides the call from Swift.
enum ServerLimit: String, CaseIterable, Sendable {
    case fsize
    case nofile

    /// Sets the soft limit; false when it can't be set.
    func set(_ process: ServerProcess, to value: Int) async -> Bool {
        (try? await ExternalProgram.shell("prlimit --pid \(process.pid) --\(rawValue)=\(value):").run())?.status == 0
    }

    /// Raises all soft limits to the hard ones.
    static func raise(_ process: ServerProcess?) async {
        guard let process else { return }
        let text = FileManager.default.contents(atPath: "/proc/\(process.pid)/limits") ?? Data()
        for limit in allCases {
            let line = String(decoding: text, as: UTF8.self).split(separator: "\n").first { $0.hasPrefix(limit.title) }
            // "Max open files   1024   4096   files": the hard limit is the second-to-last field.
            let fields = line?.split(separator: " ").dropLast() ?? []
            guard let hard = fields.last.flatMap({ Int($0) }), fields.dropLast().last.map(String.init) != "\(hard)"
            else {
                continue
            }
            _ = await limit.set(process, to: hard)
        }
    }

    private var title: String {
        switch self {
        case .fsize: "Max file size"
        case .nofile: "Max open files"
        }
    }
}

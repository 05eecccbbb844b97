import Facts
import Foundation
import TestSupport

@testable import Capture

/// Reads captures that a test made.
enum Reading {
    static func summary(_ file: [UInt8], filter: String? = nil) throws -> TrafficSummary {
        try summary([file], filter: filter)
    }

    static func summary(_ files: [[UInt8]], filter: String? = nil) throws -> TrafficSummary {
        let directory = try TemporaryDirectory("capture")
        defer { directory.remove() }
        var paths: [String] = []
        for (index, bytes) in files.enumerated() {
            let path = directory.file("\(index).pcap")
            try Data(bytes).write(to: URL(filePath: path))
            paths.append(path)
        }
        return try CaptureRun(paths: paths, filter: filter).analyze()
    }

    /// A capture of one connection whose requests and replies are these, each in a segment of its own.
    static func conversation(_ turns: [(request: [String], reply: String)]) -> CaptureBuilder {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        for turn in turns {
            script.request(in: &capture, bytes: TCPScript.command(turn.request))
            script.reply(in: &capture, text: turn.reply)
        }
        script.close(&capture)
        return capture
    }
}

extension TrafficSummary {
    /// Calls, replies and errors of a command.
    func counts(_ command: String) -> [Int] {
        let rows = commands.filter { $0.command == command }
        return [
            rows.reduce(0) { $0 + $1.calls }, rows.reduce(0) { $0 + $1.replies }, rows.reduce(0) { $0 + $1.errors },
        ]
    }
}

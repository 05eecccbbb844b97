import ArgumentParser
import Foundation
import Lab

/// `rcdoctor-dev lab helper FILE`: load or a proxy beside the lab's servers; started by `lab break`, never by hand.
struct LabHelper: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "helper",
        abstract: "Run a background task for a fault.",
        shouldDisplay: false
    )

    @Argument(help: "The task, as JSON.")
    var file: String

    func run() throws {
        guard let data = FileManager.default.contents(atPath: file) else { return }
        let task = try JSONDecoder().decode(LabTask.self, from: data)
        // The helper is detached, so it exits on its own: when `lab down` removes its file, or after two hours. Some
        // faults only become visible after an hour.
        Thread {
            for _ in 0..<7200 where FileManager.default.fileExists(atPath: file) { sleep(1) }
            Foundation.exit(0)
        }
        .start()
        signal(SIGPIPE, SIG_IGN)
        task.run()
    }
}

import Capture

/// Reads traffic for commands, with a progress line; Ctrl-C stops it and keeps what was read.
enum CaptureTask {
    /// - Parameter showsProgress: false if `read` prints results, which a progress line would overwrite.
    static func run<Result: Sendable>(
        showsProgress: Bool = true,
        _ read: @escaping @Sendable ((CaptureRun.Progress) -> Bool) throws -> Result
    ) async throws -> Result {
        let work = Task {
            let line = showsProgress ? ProgressLine() : nil
            defer { line?.end() }
            return try read { progress in
                line?.show("\(progress.file)  \(progress.frames) frames  \(progress.bytes >> 20) MB")
                return !Task.isCancelled
            }
        }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }
        do {
            return try await work.value
        } catch let error as CaptureError {
            throw CommandError(error.kind == .filter ? .usage : .unreadableInput, error.description)
        }
    }
}

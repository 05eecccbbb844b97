import ClusterModel
package import Diagnosis
import Facts
package import Localization
import Platform

/// Chooses the next step for a result whose verdict is `incomplete`, for scans and repair plans alike.
package struct CompletionStep {
    private let diagnosis: Diagnosis
    private let arguments: [String]
    private let language: Language

    private static let liveScan = "rcdoctor scan HOST:PORT"

    /// - Parameter arguments: the targets and options of the examination, quoted for a shell.
    package init(for diagnosis: Diagnosis, arguments: [String], language: Language) {
        self.diagnosis = diagnosis
        self.arguments = arguments
        self.language = language
    }

    /// Nil for any other verdict.
    package var step: NextStep? {
        guard diagnosis.verdict == .incomplete else { return nil }
        if diagnosis.isFromPastedText {
            return NextStep(
                language.localized("For a complete result, scan a running server. Replace HOST:PORT with its address:"),
                command: Self.liveScan
            )
        }
        let skipped = diagnosis.inputs.filter(\.isSkipped)
        guard !skipped.isEmpty else {
            let text = language.localized("Some checks could not run. Resolve the causes that this command lists:")
            return NextStep(text, command: scan(adding: ["-v"]))
        }
        return step(for: skipped)
    }

    /// Prefers the remedy that also makes the others unnecessary.
    private func step(for skipped: [InputFact]) -> NextStep {
        let remedy = InputRemedy.allCases.last(where: skipped.map(\.remedy).contains)
        let names = skipped.filter { $0.remedy == remedy }.map { FilePath.name(of: $0.path) }.withoutDuplicates
        let files = language.names(names.prefix(3) + (names.count > 3 ? ["..."] : []))
        switch remedy {
        case .scanRunning:
            let text = language.localized(
                """
                Some settings in \(files) get their values only at startup. For a complete result, scan a running \
                server. Replace HOST:PORT with its address:
                """
            )
            return NextStep(text, command: Self.liveScan)
        case .addFile:
            let text = language.localized(
                """
                The scan of \(files) needs a related file that is missing. Add that file and scan again, or scan a \
                running server. Replace HOST:PORT with the server's address:
                """
            )
            return NextStep(text, command: Self.liveScan)
        case .render:
            let text = language.localized(
                "Render \(files), and scan the generated files. Replace DIRECTORY with their location:"
            )
            return NextStep(text, command: "rcdoctor scan DIRECTORY")
        case .newerRelease:
            return NextStep(
                language.localized(
                    "Check \(files) with a later rcdoctor, or with redis-check-rdb of the server that wrote it."
                )
            )
        case .wholeFile:
            let text = language.localized(
                "For a complete result, scan the whole config files. Replace DIRECTORY with their location:"
            )
            return NextStep(text, command: "rcdoctor scan DIRECTORY")
        case .nameFile, .nameConfig:
            // The files of an archive or a snapshot can't be named.
            guard skipped.allSatisfy({ $0.remedy == nil || FileTree().isFile($0.path) }) else {
                let text = language.localized("Scan \(files) separately. Replace FILE with the path:")
                return NextStep(text, command: "rcdoctor scan FILE")
            }
            let paths = skipped.filter { $0.remedy == .nameFile }.map(\.path)
            let options = skipped.filter { $0.remedy == .nameConfig }.flatMap { ["--conf", $0.path] }
            return NextStep(
                language.localized("For a complete result, name the skipped files explicitly:"),
                command: scan(adding: (paths + options).map(ShellWord.quoted))
            )
        case nil:
            guard skipped.allSatisfy({ FileTree().isDirectory($0.path) }) else {
                return NextStep(language.localized("Correct \(files), or leave it out of the next scan."))
            }
            let text = language.localized(
                "Not all of \(files) was searched. Replace DIRECTORY with the part that has the servers' files:"
            )
            return NextStep(text, command: "rcdoctor scan DIRECTORY")
        }
    }

    private func scan(adding more: [String]) -> String { (["rcdoctor scan"] + arguments + more).joined(separator: " ") }
}

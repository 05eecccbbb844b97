import Foundation

/// Writes UTF-8 text files as the string constants of one Swift file: `report.css` becomes `EmbeddedFiles.report_css`.
///
/// Run by the EmbedFiles plugin.
@main
struct FileEmbedder {
    static func main() {
        let arguments = CommandLine.arguments
        guard arguments.count > 2 else { fail("usage: FileEmbedder OUTPUT.swift FILE…") }
        let source = "enum EmbeddedFiles {\n\(arguments[2...].sorted().map(constant).joined())}\n"
        // SwiftPM runs this tool again after each new build plan, and would recompile a file that is only newer.
        if (try? String(contentsOfFile: arguments[1], encoding: .utf8)) == source { return }
        do {
            try source.write(toFile: arguments[1], atomically: true, encoding: .utf8)
        } catch {
            fail("\(arguments[1]): error: cannot write the file: \(error)")
        }
    }

    private static func constant(path: String) -> String {
        let name = String(URL(fileURLWithPath: path).lastPathComponent.map { $0.isLetter || $0.isNumber ? $0 : "_" })
        do {
            return "    static let \(name) = \(try String(contentsOfFile: path, encoding: .utf8).debugDescription)\n"
        } catch {
            fail("\(path): error: cannot read the file as UTF-8 text: \(error)")
        }
    }

    private static func fail(_ message: String) -> Never {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(1)
    }
}

import Foundation

/// Writes the initializer and the table of each fact into one Swift file.
///
/// A fact is declared once, as a struct: its documentation is that of the table, its properties are the columns. Run by the
/// GenerateFacts plugin.
@main
struct FactGenerator {
    static func main() throws {
        let arguments = CommandLine.arguments
        guard arguments.count > 2 else { fail("usage: FactGenerator OUTPUT.swift FACT.swift…") }
        var imports: Set<Substring> = []
        var facts: [FactDeclaration] = []
        for path in arguments[2...].sorted() {
            do {
                let source = try String(contentsOfFile: path, encoding: .utf8)
                imports.formUnion(source.split(separator: "\n").filter(isImport))
                facts += try FactDeclaration.read(source)
            } catch let problem as FactDeclaration.ParseError {
                fail("\(path):\(problem.line): error: \(problem.text)")
            } catch {
                fail("\(path): error: \(error)")
            }
        }
        // A module must be imported with one access level, so the wider one is kept.
        imports = imports.filter { !imports.contains("package " + $0) }
        let text = (imports.sorted().map(String.init) + facts.map(\.generated)).joined(separator: "\n")
        // SwiftPM runs this tool again after each new build plan, and would recompile a file that is only newer.
        if (try? String(contentsOfFile: arguments[1], encoding: .utf8)) == text { return }
        try text.write(toFile: arguments[1], atomically: true, encoding: .utf8)
    }

    private static func isImport(_ line: Substring) -> Bool {
        line.hasPrefix("import ") || line.hasPrefix("package import ")
    }

    private static func fail(_ message: String) -> Never {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(1)
    }
}

import Foundation
import Platform

/// The contents and start command of an image that is built from the examined files.
package struct Dockerfile {
    package struct Reference: Sendable {
        let file: String
        let context: String
        var arguments: Variables

        package init(file: String, context: String, arguments: Variables = Variables()) {
            self.file = file
            self.context = context
            self.arguments = arguments
        }
    }

    private(set) var image = ContainerImage("")
    private(set) var entrypoint: [SourceText]?
    private(set) var command: [SourceText]?
    private(set) var variables = Variables()
    private(set) var directory: PartialText?
    private(set) var files: DeployedFiles

    /// An image that is not built here.
    init(_ image: ContainerImage, files: DeployedFiles) {
        self.image = image
        self.files = files
    }

    /// Simulates the build; nil if the Dockerfile cannot be read.
    init?(_ reference: Reference, files: DeployedFiles, project: Project) {
        guard let lines = project.lines(reference.file) else { return nil }
        project.note(read: PartialText(reference.file))
        self.files = files
        var arguments = Variables()
        var stages: Set<PartialText> = []
        for instruction in Self.instructions(lines) where project.spend(1) {
            guard let (keyword, rest) = instruction.text.known?.replacing("\t", with: " ").halves(at: " ") else {
                continue
            }
            let line = SourceText(known: rest.trimmed, at: instruction.place)
            var scope = arguments
            scope.add(variables)
            let tokens = SourceText(scope.substituting(in: rest.trimmed), at: line.place).words
            let operands = tokens.map(\.text).filter { !$0.hasPrefix("--") }
            switch keyword.uppercased() {
            case "FROM":
                guard let base = operands.first else { continue }
                if !stages.contains(base) { self = Dockerfile(ContainerImage(base), files: files) }
                stages.formUnion(operands.dropFirst(2))
            case "ARG":
                for word in tokens {
                    let (key, value) = word.text.halves(at: "=") ?? (word.text, .unknown)
                    let name = key.rendered
                    arguments.values[name] = reference.arguments.values[name] ?? SourceText(value, at: word.place)
                }
            case "ENV": set(tokens)
            case "WORKDIR": directory = (operands.first ?? ".").absolutePath(in: workingDirectory)
            case "COPY", "ADD":
                guard !line.text.mentions("--from") else { continue }
                copy(Self.list(line)?.map(\.text) ?? operands, from: reference.context, in: project)
            case "RUN":
                let container = Container(name: "", at: line.place)
                var reader = ScriptReader(
                    project,
                    files: self.files,
                    directory: workingDirectory,
                    variables: scope,
                    container: container
                )
                reader.execute(Self.commandLine(line))
                self.files = reader.files
            case "CMD": command = Self.commandLine(line)
            case "ENTRYPOINT": entrypoint = Self.commandLine(line)
            default: break
            }
        }
    }

    var workingDirectory: PartialText { directory ?? ([.official, .stack].contains(image.family) ? "/data" : "/") }

    private mutating func set(_ tokens: [SourceText]) {
        guard let first = tokens.first else { return }
        guard first.text.mentions("=") else {
            let value = tokens.dropFirst().map(\.text).joined(separator: " ")
            return variables.values[first.text.rendered] = SourceText(value, at: first.place)
        }
        for (name, value) in tokens.compactMap({ $0.text.halves(at: "=") }) {
            variables.values[name.rendered] = SourceText(value, at: first.place)
        }
    }

    private mutating func copy(_ operands: [PartialText], from context: String, in project: Project) {
        guard let written = operands.last else { return }
        let target = written.absolutePath(in: workingDirectory).normalizedPath
        let directories = ["/", "/etc", "/usr/local/bin", "/usr/local/etc", "/usr/bin", "/data", workingDirectory]
        let isDirectory = written.hasSuffix("/") || directories.contains(target)
        for name in operands.dropLast().map(\.rendered) {
            let pattern = FilePath.normalized(context + "/" + name)
            guard FilePath.isWithin(pattern, of: files.root), project.spend(20) else { continue }
            for source in FileTree.isPattern(name) ? files.disk.paths(matching: pattern) : [pattern] {
                let isInside = isDirectory && !files.disk.isDirectory(source)
                let pathInside = PartialText(FilePath.name(of: source)).absolutePath(in: target)
                let path = isInside ? pathInside : target
                files.layers.append(Mount(target: path, source: PartialText(source)))
                files.written[files.location(path)] = nil
                // The target may also be a directory that a RUN instruction has created.
                if !isInside, files.disk.isFile(source), !target.fileName.mentions(".") {
                    files.layers.append(Mount(target: pathInside, source: PartialText(source)))
                }
            }
        }
    }

    /// Joins continued lines, and drops comments.
    private static func instructions(_ lines: [SourceText]) -> [SourceText] {
        var result: [SourceText] = []
        var isContinued = false
        for line in lines {
            guard let text = line.text.known?.trimmed, !text.isEmpty, !text.hasPrefix("#") else { continue }
            let part = PartialText(text.hasSuffix("\\") ? String(text.dropLast()) + " " : text)
            if isContinued {
                result[result.count - 1].text += part
            } else {
                result.append(SourceText(part, at: line.place))
            }
            isContinued = text.hasSuffix("\\")
        }
        return result
    }

    private static func list(_ line: SourceText) -> [SourceText]? {
        guard let json = line.text.known else { return nil }
        let words = try? JSONDecoder().decode([String].self, from: Data(json.utf8))
        return words?.map { SourceText(known: $0, at: line.place) }
    }

    private static func commandLine(_ line: SourceText) -> [SourceText] {
        list(line) ?? ["sh", "-c", line.text].map { SourceText($0, at: line.place) }
    }
}

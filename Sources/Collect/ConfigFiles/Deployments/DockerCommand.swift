import Platform

/// `docker run` and `docker build` in a script.
struct DockerCommand {
    /// Options without a value; all others have one.
    private static let switches: Set = [
        "--detach", "--rm", "--privileged", "--init", "--interactive", "--tty", "--read-only", "--publish-all",
        "--no-cache", "--quiet", "--no-healthcheck", "--oom-kill-disable",
    ]

    private let verb: SourceText?
    private var options: [(name: String, value: SourceText)] = []
    private var operands: [SourceText] = []

    init(_ commandLine: [SourceText]) {
        var rest = commandLine.drop { ["container", "image", "service", "buildx"].contains($0.text) }
        verb = rest.popFirst()
        while let word = rest.popFirst() {
            // What follows the image belongs to the container.
            guard word.text.hasPrefix("-"), operands.isEmpty || verb?.text == "build" else {
                operands.append(word)
                continue
            }
            let isSwitch = verb?.text != "build" && word.text.rendered.dropFirst().allSatisfy { "ditP".contains($0) }
            if let (name, value) = word.text.halves(at: "=") {
                options.append((name.rendered, SourceText(value, at: word.place)))
            } else if !isSwitch, !Self.switches.contains(word.text.rendered), let value = rest.popFirst() {
                options.append((word.text.rendered, value))
            }
        }
    }

    private func values(_ names: String...) -> [SourceText] { options.filter { names.contains($0.name) }.map(\.value) }

    /// The servers that the command starts; nil unless the command creates a container.
    func starts(in reader: ScriptReader) -> [ServerStart]? {
        guard reader.container == nil, let verb, let first = operands.first else { return nil }
        if verb.text == "build" {
            let context = reader.scope.path(first.text)
            let file = values("-f", "--file").last.map { reader.scope.path($0.text) } ?? "\(context)/Dockerfile"
            for tag in values("-t", "--tag") {
                reader.project.note(
                    image: tag.text,
                    build: Dockerfile.Reference(file: file.rendered, context: context.rendered)
                )
            }
        }
        guard ["run", "create"].contains(verb.text) else { return nil }
        let starts = reader.project.starts(in: container(first, reader: reader), written: reader.files.written)
        let words = (options.map(\.value) + operands).map(\.text).joined(separator: " ").rendered
        let mayBeServer = !ContainerImage(first.text).name.isKnown && words.contains(#/redis|valkey|sentinel|\.conf/#)
        return starts.isEmpty && mayBeServer ? [ServerStart(unknownAt: verb.place, files: reader.files)] : starts
    }

    private func container(_ image: SourceText, reader: ScriptReader) -> Container {
        let name = values("--name").last?.text.known ?? "container-\(reader.starts.count + 1)"
        var container = Container(name: name, at: verb?.place ?? image.place)
        container.image = ContainerImage(image.text)
        container.command = operands.count > 1 ? Array(operands.dropFirst()) : nil
        container.entrypoint = values("--entrypoint").last.map { [$0] }
        container.directory = values("-w", "--workdir").last?.text
        container.aliases = values("--ip", "-h", "--hostname", "--network-alias").map(\.text)
        container.usesHostNetwork = values("--net", "--network").last?.text == "host"
        for port in values("-p", "--publish") { container.publish(port) }
        if let size = values("-m", "--memory").last { container.limitMemory(to: size) }
        for file in values("--env-file") {
            let lines = reader.files.lines(reader.scope.path(file.text))
            container.variables.add(lines.map { EnvironmentFile.rawVariables(in: $0) } ?? Variables(isOpen: true))
        }
        for entry in values("-e", "--env") {
            let (name, value) = entry.text.halves(at: "=") ?? (entry.text, .unknown)
            container.variables.values[name.rendered] = SourceText(value, at: entry.place)
        }
        let directory = reader.scope.directory
        let project = FilePath.name(of: container.place.file)
        for volume in values("-v", "--volume") { container.mount(volume.text, from: directory, project: project) }
        for mount in values("--mount") {
            let pairs = mount.text.split(separator: ",").compactMap { $0.halves(at: "=") }
            guard let target = pairs.first(where: { ["target", "dst", "destination"].contains($0.head) }) else {
                continue
            }
            let source = pairs.first { ["source", "src"].contains($0.head) }?.tail
            let isReadOnly = mount.text.split(separator: ",").contains {
                ["ro", "readonly", "ro=true", "readonly=true"].contains($0)
            }
            container.mount(source, at: target.tail, from: directory, project: project, isReadOnly: isReadOnly)
        }
        return container
    }
}

import Platform

/// The containers of a compose file.
///
/// Source: the Compose Specification. The tests compare the result with `docker-compose config`.
package struct ComposeFile {
    /// Options of a service that let it resolve names from outside the file.
    private static let nameSources = ["network_mode", "net", "extra_hosts", "external_links", "dns"]

    private let file: String
    private let project: Project
    private var document: YAMLValue
    private var variables = Variables()

    private var directory: String { FilePath.directory(of: file) }

    /// Nil for another kind of document.
    ///
    /// - Parameter overrides: the documents of the files that Compose merges into this one.
    package init?(_ document: YAMLValue, overrides: [YAMLValue], project: Project) {
        guard document["kind"] == nil, !Self.services(of: document).isEmpty else { return nil }
        file = document.place.file
        self.project = project
        self.document = overrides.reduce(document) { $0.overridden(by: $1) }
        variables = project.composeVariables(in: directory)
        variables.values["PWD"] = SourceText(known: directory, at: document.place)
    }

    private static func services(of document: YAMLValue) -> [(key: String, value: YAMLValue)] {
        if let services = document["services"] { return services.entries }
        // Version 1 files list services at the top level.
        return document.entries.filter { $0.value["image"]?.text != nil || $0.value["build"]?.text != nil }
            .filter { $0.value["script"] == nil && FilePath.name(of: document.place.file).contains("compose") }
    }

    /// One container for each replica of each service.
    package var containers: [Container] {
        let services = Self.services(of: document)
        // A service that shares the address of another one may be a proxy for it.
        let sharesAddresses = services.contains { $0.value["network_mode"]?.text?.contains(":") == true }
        let all = services.flatMap { name, written -> [Container] in
            let service = extended(written, in: document).mapTexts { variables.substituting(in: $0) }
            let count = (service["deploy"]?["replicas"] ?? service["scale"])?.text.flatMap { Int($0) } ?? 1
            return (0..<max(0, count)).prefix { project.admitsReplica($0, of: name, in: file) }.map { index in
                var container = container(
                    count == 1 ? name : "\(name)-\(index + 1)",
                    service: service,
                    at: written.place
                )
                container.workload = name
                container.aliases.append(PartialText(name))
                container.isScalable = service["container_name"] == nil && reservations(of: service).isEmpty
                container.mayRunSeparately = service["profiles"] != nil || service["deploy"]?["placement"] != nil
                // Services with profiles may be alternatives, a swarm shares a port among replicas, and further files
                // may replace the ports.
                if count == 1, service["profiles"] == nil, variables.values["COMPOSE_FILE"] == nil {
                    container.reservations = reservations(of: service)
                }
                return container
            }
        }
        var owners: [PartialText: Set<String>] = [:]
        for container in all {
            for name in container.aliases { owners[name, default: []].insert(container.workload) }
        }
        let holders = Dictionary(
            grouping: all.flatMap { one in one.reservations.map { ($0, one.name) } },
            by: \.0.value
        )
        let names = Set(owners.keys)
        let sharedNetworks = Set(all.compactMap(\.sharesNetworkOf))
        return all.map { container in
            var container = container
            container.conflict =
                container.reservations.compactMap { own in
                    holders[own.value]?.first { $0.1 != container.name && $0.0.overlaps(own) }.map { (own, $0.1) }
                }.first
            // A name that several services have may lead to any of them.
            if sharesAddresses || container.aliases.contains(where: { owners[$0]?.count != 1 }) {
                container.networks = nil
            }
            container.declaredNames = container.declaredNames.map(names.union)
            container.hasSidecar = container.aliases.contains { sharedNetworks.contains($0.rendered) }
            return container
        }
    }

    private func extended(_ service: YAMLValue, in document: YAMLValue, depth: Int = 0) -> YAMLValue {
        guard let base = service["extends"], let name = (base["service"] ?? base).text, depth < 8 else {
            return service
        }
        var home: YAMLValue? = document
        if let other = base["file"]?.text {
            let path = FilePath.normalized(FilePath.absolute(other, in: FilePath.directory(of: document.place.file)))
            home = project.documents(path).first
            if path != file { project.note(read: PartialText(path)) }
        }
        guard let home, let parent = Self.services(of: home).first(where: { $0.key == name }) else { return service }
        return extended(parent.value, in: home, depth: depth + 1).overridden(by: service)
    }

    /// A relative path means the directory of the file in which it is written.
    private func path(_ value: YAMLValue) -> PartialText? {
        value.partialText?.absolutePath(in: PartialText(FilePath.directory(of: value.place.file))).normalizedPath
    }

    private func container(_ name: String, service: YAMLValue, at place: SourcePlace) -> Container {
        var container = Container(name: name, at: place)
        container.image = ContainerImage(service["image"]?.partialText ?? "")
        if let build = service["build"] {
            let context = path(build["context"] ?? build)?.rendered ?? directory
            let fileName = build["dockerfile"]?.partialText?.rendered ?? "Dockerfile"
            let file = FilePath.normalized(FilePath.absolute(fileName, in: context))
            let reference = Dockerfile.Reference(file: file, context: context, arguments: assigned(build["args"]))
            container.build = reference
            if let tag = service["image"]?.partialText { project.note(image: tag, build: reference) }
        }
        container.entrypoint = service["entrypoint"].map(Self.arguments)
        container.command = service["command"].map(Self.arguments)
        container.directory = service["working_dir"]?.partialText
        container.variables = environment(of: service)
        container.variables.values["HOSTNAME"] = service["hostname"]?.source
        if let size = (service["deploy"]?["resources"]?["limits"]?["memory"] ?? service["mem_limit"])?.source {
            container.limitMemory(to: size)
        }
        connect(&container, service: service)
        mount(&container, service: service)
        return container
    }

    private func environment(of service: YAMLValue) -> Variables {
        let own = assigned(service["environment"])
        var outer = own
        outer.add(variables)
        var result = Variables()
        for entry in service["env_file"]?.asList ?? [] {
            let file = path(entry["path"] ?? entry)?.known
            let isRaw = entry["format"]?.text == "raw"
            let found = file.flatMap { project.variables(in: $0, isRaw: isRaw, outer: outer, earlier: result) }
            // A file that can't be read may replace any earlier value.
            if found == nil { result.values = result.values.mapValues { SourceText(.unknown, at: $0.place) } }
            result.add(found ?? Variables(isOpen: true))
        }
        result.add(own)
        return result
    }

    private func connect(_ container: inout Container, service: YAMLValue) {
        let mode = (service["network_mode"] ?? service["net"])?.partialText ?? ""
        container.usesHostNetwork = mode == "host"
        // The service shares another service's address and ports.
        if let (_, other) = mode.halves(at: ":") {
            container.sharesNetworkOf = other.rendered
            container.arePortsKnown = false
        }
        if (Self.nameSources + ["links"]).allSatisfy({ service[$0] == nil }) {
            container.networks = networkNames(of: service)
        }
        for (name, alias) in (service["links"]?.items ?? []).compactMap({ $0.partialText?.halves(at: ":") }) {
            container.links[alias] = name
        }
        let hasExternalNetwork = document["networks"]?.entries.contains { $0.value["external"] != nil } == true
        if !hasExternalNetwork, document["include"] == nil, Self.nameSources.allSatisfy({ service[$0] == nil }) {
            container.declaredNames = Set(container.links.keys)
        }
        let networks = service["networks"]?.entries.map(\.value) ?? []
        let names = networks.flatMap { [$0["ipv4_address"]].compactMap(\.self) + ($0["aliases"]?.items ?? []) }
        container.aliases = ([service["container_name"], service["hostname"]] + names).compactMap { $0?.partialText }
        for port in service["ports"]?.items ?? [] {
            let long = ["published", "target"].map { port[$0]?.partialText ?? "" }.joined(separator: ":")
            container.publish(SourceText(port.partialText ?? long, at: port.place))
        }
    }

    /// Its single TCP ports on the host and its static addresses, as far as they are known.
    private func reservations(of service: YAMLValue) -> [Container.Reservation] {
        // In a swarm, a port in host mode is taken on one host only.
        guard service["network_mode"] == nil, service["net"] == nil, service["deploy"]?["placement"] == nil else {
            return []
        }
        let ports = (service["ports"]?.items ?? []).compactMap { port -> Container.Reservation? in
            let long = ["host_ip", "published", "target"].map { port[$0]?.partialText ?? "" }.joined(separator: ":")
            let parts = (port.partialText ?? long).split { $0.split(separator: ":", omittingEmptySubsequences: false) }
            guard let number = parts.dropLast().last?.known.flatMap({ UInt16($0) }), number > 0,
                let address = Array(parts.dropLast(2)).joined(separator: ":").known,
                port["mode"]?.text != "host", port["protocol"]?.text != "udp", parts.last?.hasSuffix("/udp") == false
            else { return nil }
            let scope = address.isEmpty ? "0.0.0.0" : address
            return Container.Reservation(kind: .port, value: "\(number)", scope: scope, place: port.place)
        }
        let addresses = (service["networks"]?.entries ?? []).compactMap { network, settings -> Container.Reservation? in
            guard let address = settings["ipv4_address"], let text = address.text, !text.isEmpty else { return nil }
            return Container.Reservation(kind: .address, value: text, scope: network, place: address.place)
        }
        return ports + addresses
    }

    /// Nil if a name is not known; two keys may name the same network.
    private func networkNames(of service: YAMLValue) -> Set<String>? {
        let items = service["networks"]?.items.compactMap(\.partialText) ?? []
        guard items.allSatisfy(\.isKnown) else { return nil }
        let listed = items.compactMap(\.known) + (service["networks"]?.entries.map(\.key) ?? [])
        let names = (listed.isEmpty ? ["default"] : listed).map { key -> PartialText in
            let definition = document["networks"]?[key]
            let name = (definition?["name"] ?? definition?["external"]?["name"])?.text
            return variables.substituting(in: name ?? key)
        }
        return names.allSatisfy(\.isKnown) ? Set(names.compactMap(\.known)) : nil
    }

    private func mount(_ container: inout Container, service: YAMLValue) {
        let name = FilePath.name(of: file)
        let directory = PartialText(directory)
        for volume in service["volumes"]?.items ?? [] {
            let home = PartialText(FilePath.directory(of: volume.place.file))
            if let text = volume.partialText {
                container.mount(text, from: home, project: name)
            } else if let target = volume["target"]?.partialText {
                var source = volume["source"]?.partialText
                if let path = source, volume["type"]?.text == "bind", !path.hasPrefix("/") { source = "./\(path)" }
                container.mount(
                    source,
                    at: target,
                    from: home,
                    project: name,
                    isReadOnly: volume["read_only"]?.text == "true"
                )
            }
        }
        if service["volumes_from"] != nil { container.mount(.unknown, at: "/", from: directory, project: name) }
        for (kind, home) in [("configs", "/"), ("secrets", "/run/secrets")] {
            for entry in service[kind]?.items ?? [] {
                guard let key = (entry["source"] ?? entry).partialText else { continue }
                let target = (entry["target"]?.partialText ?? key).absolutePath(in: PartialText(home))
                let definition = document[kind]?[key.rendered]?.mapTexts { variables.substituting(in: $0) }
                // A file is mounted read-only; other contents are copied into the container.
                let source = definition?["file"].flatMap(path)
                container.mount(
                    source ?? .unknown,
                    at: target,
                    from: directory,
                    project: name,
                    isReadOnly: source != nil
                )
                if let text = definition?["content"]?.source { container.contents[target] = project.lines(of: text) }
            }
        }
    }

    /// A name without a value is passed on from outside.
    private func assigned(_ list: YAMLValue?) -> Variables {
        var result = Variables()
        for entry in list?.assignments.compactMap(\.source) ?? [] {
            let (name, value) = entry.text.halves(at: "=") ?? (entry.text, variables[entry.text.rendered] ?? .unknown)
            result.values[name.rendered] = SourceText(value, at: entry.place)
        }
        return result
    }

    private static func arguments(_ value: YAMLValue) -> [SourceText] {
        value.source.map(\.composeWords) ?? value.items.compactMap(\.source)
    }
}

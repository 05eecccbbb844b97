import ClusterModel
package import Facts
import Glibc
package import Platform

/// Finds the tools that a cluster operator needs, and reads their versions.
///
/// Only executables on the search path are run; those in an examined directory are listed, never executed.
package struct ToolCollector: Sendable {
    private let searchPath: [String]
    private let directories: [String]
    private let files: FileTree

    /// - Parameters:
    ///   - searchPath: directories of executables; those with a relative path are left out.
    ///   - directories: the examined directories, which may hold copies of the tools.
    package init(
        searchPath: [String] = ToolCollector.defaultSearchPath,
        directories: [String] = [],
        files: FileTree = FileTree()
    ) {
        self.searchPath = searchPath.filter { $0.hasPrefix("/") }
        self.directories = directories
        self.files = files
    }

    /// PATH, followed by the standard system directories that it lacks.
    package static var defaultSearchPath: [String] {
        let path = Environment.variables["PATH"] ?? ""
        let own = path.split(separator: ":").map(String.init)
        return own
            + ["/usr/local/bin", "/usr/bin", "/bin", "/usr/local/sbin", "/usr/sbin", "/sbin"].filter {
                !own.contains($0)
            }
    }

    private static let servers = ["redis-server", "valkey-server"]
    private static let clients = ["redis-cli", "valkey-cli"]
    private static let managers = ["apt-get", "dnf", "yum", "apk", "pacman", "zypper"]

    package func collect() -> ToolSample {
        let host = files.line("/proc/sys/kernel/hostname") ?? "this host"
        let asked = (Self.servers + Self.clients).map { name in executable(name, host: host) }
        let trib = findExecutable(named: "redis-trib.rb") ?? findCopy(named: "redis-trib.rb")
        let script = ToolFact(host: host, name: "redis-trib.rb", path: trib)
        let managers = Self.managers.compactMap { name in
            findExecutable(named: name).map { ToolFact(host: host, name: name, path: $0) }
        }
        return ToolSample(
            host: host,
            tools: asked + [script] + ruby(host) + managers,
            supervisors: SupervisorReader(files: files).facts(host)
        )
    }

    private func findExecutable(named name: String) -> String? {
        searchPath.map { "\($0)/\(name)" }.first { access($0, X_OK) == 0 && FileTree().isFile($0) }
    }

    private func findCopy(named name: String) -> String? {
        directories.flatMap { ["\($0)/\(name)", "\($0)/src/\(name)"] }.first(where: FileTree().isFile)
    }

    private func executable(_ name: String, host: String) -> ToolFact {
        guard let path = findExecutable(named: name) else {
            let copy = findCopy(named: name)
            let detail = copy == nil ? nil : "found in the examined directory and not executed"
            return ToolFact(host: host, name: name, path: copy, detail: detail)
        }
        let output = try? SystemUtility([path, "--version"]).run()
        let version = output.flatMap { Self.version(in: $0.text) }
        let works = output?.status == 0 && version != nil
        return ToolFact(
            host: host,
            name: name,
            path: path,
            version: version,
            versionNum: version.flatMap(Self.number),
            works: works,
            detail: works ? nil : Self.firstLine(output?.text ?? "the binary can't be started")
        )
    }

    /// `Redis server v=7.0.15 sha=…`, `redis-cli 7.0.15`, `ruby 3.1.2p20`: the first word that begins with a version.
    static func version(in text: String) -> String? {
        for word in text.split(whereSeparator: { $0.isWhitespace || $0 == "=" }) {
            let version = word.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
            if number(String(version)) != nil { return String(version) }
        }
        return nil
    }

    private static func number(_ version: String) -> Int? { ServerVersion(.redis, text: version)?.number }

    private static func firstLine(_ text: String) -> String {
        let line = text.split(whereSeparator: \.isNewline).first.map(String.init) ?? "no output"
        return String(line.prefix(160))
    }

    /// Checks Ruby and the dependencies of redis-trib.rb in one process.
    private func ruby(_ host: String) -> [ToolFact] {
        let names = [("openssl", "ruby openssl"), ("zlib", "ruby zlib"), ("redis", "gem redis")]
        guard let path = findExecutable(named: "ruby") else { return [ToolFact(host: host, name: "ruby")] }
        let query = """
            puts "ruby #{RUBY_VERSION}"
            {"openssl" => "OpenSSL::VERSION", "zlib" => "Zlib::VERSION", "redis" => "Redis::VERSION"}.each do |name, word|
              begin
                require name
                puts "#{name} #{eval(word)}"
              rescue LoadError => error
                puts "#{name} - #{error.message.split("\\n").first}"
              end
            end
            """
        let output = try? SystemUtility([path, "-e", query], timeout: .seconds(5)).run()
        let lines = (output?.text ?? "").split(whereSeparator: \.isNewline)
        func answer(_ word: String) -> Substring? {
            lines.first { $0.hasPrefix(word + " ") }?.dropFirst(word.count + 1)
        }
        func fact(_ name: String, word: String) -> ToolFact {
            let answer = answer(word)
            let works = answer.map { !$0.hasPrefix("-") } ?? false
            return ToolFact(
                host: host,
                name: name,
                path: path,
                version: works ? answer.map(String.init) : nil,
                versionNum: works ? answer.flatMap { Self.number(String($0)) } : nil,
                works: answer == nil && name != "ruby" ? nil : works,
                detail: works
                    ? nil : answer.map { Self.firstLine(String($0.dropFirst(2))) } ?? Self.firstLine(output?.text ?? "")
            )
        }
        return [fact("ruby", word: "ruby")] + names.map { fact($0.1, word: $0.0) }
    }
}

/// The tools and services of a host.
package struct ToolSample: Sendable {
    let host: String
    let tools: [ToolFact]
    let supervisors: [SupervisorFact]

    package func write(to writer: borrowing FactWriter) throws {
        try writer.add(tools)
        try writer.add(supervisors)
        try writer.add([CollectionFact(node: NodeName(host), collector: .tools, status: .ok)])
    }
}

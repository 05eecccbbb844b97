import ClusterModel
import Facts
import Keyspace
import Localization
import Platform
import SavedData

/// A node's persistence files: only headers and tails, unless a dump is examined on its own.
package struct DataFileSample: Sendable {
    /// Far longer than most commands; a file that ends in a longer one is not checked.
    private static let tail = 256 << 10
    /// How much of a dump is read to find an end marker that is not at the end of the file, bytes.
    private static let endMarkerSearchBytes = 1 << 20
    /// More than the first block of a compressed dump.
    private static let compressedHeadBytes = 512 << 10
    private static let maxTemporary = 20
    private static let maxOthers = 5
    /// Backups are often restored without being unpacked.
    static let wrappers: [(name: String, magic: [UInt8])] = [
        ("gzip", [0x1F, 0x8B]), ("zstd", [0x28, 0xB5, 0x2F, 0xFD]), ("xz", [0xFD, 0x37, 0x7A]),
        ("lz4", [0x04, 0x22, 0x4D, 0x18]), ("bzip2", Array("BZh".utf8)), ("zip", [0x50, 0x4B, 3, 4]),
        ("openssl enc", Array("Salted__".utf8)),
    ]

    let node: NodeName
    private let files: FileTree
    private(set) var facts: [DataFileFact] = []

    /// - Parameter stray: an RDB elsewhere that the node may have been meant to load.
    init(node: NodeName, data: DataDirectory, stray: String? = nil, files: FileTree) {
        self.node = node
        self.files = files
        addRDB(data.rdb, kind: "rdb")
        addAOF(data)
        let names = files.names(in: data.directory).sorted()
        for name in names.filter(Self.isTemporary).prefix(Self.maxTemporary) {
            addTemporary(FilePath.absolute(name, in: data.directory))
        }
        let dumps = names.filter { $0.hasSuffix(".rdb") && !Self.isTemporary($0) }
        let others = dumps.map { FilePath.absolute($0, in: data.directory) }.filter { $0 != data.rdb }
        for path in others.prefix(Self.maxOthers) { addRDB(path, kind: "other-rdb") }
        if let stray, files.modificationTime(of: stray) != nil { addRDB(stray, kind: "other-rdb") }
    }

    /// A file that is examined on its own.
    init(file: String, isAOF: Bool, files: FileTree) {
        node = NodeName(file)
        self.files = files
        if !isAOF {
            addRDB(file, kind: "rdb")
        } else if file.hasSuffix(SavedAOF.manifestSuffix) {
            addManifest(file)
        } else {
            addCommands(file, kind: "aof", isLast: true)
        }
        for index in facts.indices where facts[index].path.hasSuffix(".rdb") || facts[index].kind == "rdb" {
            guard ["ok", "corrupt"].contains(facts[index].state),
                let check = try? RDBCheck(path: facts[index].path, computesDigest: false)
            else { continue }
            facts[index].apply(check)
        }
    }

    /// A backup with a listing, whose files are read to their ends.
    init(_ listing: BackupListing, files: FileTree) {
        node = NodeName(FilePath.directory(of: listing.path))
        self.files = files
        var mismatches = listing.mismatches
        for shard in listing.shards where !mismatches.contains(where: { $0.path == shard.path }) {
            var fact = fact("backup", path: shard.path)
            var slots = SlotSet()
            do {
                let check = try RDBCheck(path: shard.path, computesDigest: shard.hasDigest) {
                    slots.insert(HashSlot.of(key: $0))
                }
                if let mismatch = listing.mismatch(of: shard, in: check, withKeysIn: slots) {
                    mismatches.append(mismatch)
                    continue
                }
                (fact.bytes, fact.rdbVersion, fact.keys) = (check.bytes, check.header?.version, check.keys)
                fact.apply(check)
            } catch {
                (fact.state, fact.problem) = ("unreadable", "\(error)")
            }
            facts.append(fact)
        }
        let problems =
            mismatches.map { ($0.path, $0.kind == .missing ? "missing" : "corrupt", $0.text(in: .english)) }
            + (listing.gaps.isEmpty ? [] : [(listing.path, "incomplete", listing.gaps.joined(separator: " "))])
        for (path, state, problem) in problems {
            var fact = fact("backup", path: path)
            (fact.state, fact.problem) = (state, problem)
            facts.append(fact)
        }
    }

    /// Matches the temp files that a child process writes, and leaves behind if killed.
    private static func isTemporary(_ name: String) -> Bool {
        name.hasPrefix("temp-") && (name.hasSuffix(".rdb") || name.hasSuffix(".aof"))
    }

    private func fact(_ kind: String, path: String) -> DataFileFact {
        DataFileFact(node: node, kind: kind, path: path, realPath: files.identity(path), state: "ok")
    }

    /// The head and tail of a file; nil if it can't be checked further.
    private func inspect(
        _ fact: inout DataFileFact,
        head: Int,
        tail: Int
    ) -> (head: [UInt8], tail: [UInt8])? {
        do throws(FileError) {
            let first = try files.read(fact.path, part: .start(head))
            let status = try files.status(fact.path)
            fact.bytes = status.size
            fact.ageSeconds = files.clock.age(status.modificationTime)
            guard status.size > 0 else {
                fact.state = "empty"
                return nil
            }
            return (first, try files.read(fact.path, part: .end(tail)))
        } catch {
            fact.state = error.isMissing ? "missing" : "unreadable"
            if !error.isMissing { fact.problem = error.description }
            return nil
        }
    }

    private mutating func addRDB(_ path: String, kind: String) {
        var fact = fact(kind, path: path)
        if let (head, tail) = inspect(&fact, head: RDBHeader.length, tail: 64) {
            let isCompressed = head.starts(with: RDBHeader.compressionEnvelope.magic)
            if let header = isCompressed ? compressedHeader(of: path) : RDBHeader(head) {
                fact.rdbVersion = header.version
                fact.serverVersion = header.serverVersion
                fact.createdSeconds = header.created.map(files.clock.age)
                fact.replid = header.position?.id
                fact.offset = header.position?.offset
                fact.hasKeys = !header.isEmpty
                fact.keys = header.keys
                if header.isNewer {
                    fact.problem = "RDB version \(header.version) is newer than this rcdoctor"
                } else if header.version >= 5, !isCompressed, !RDBHeader.isComplete(end: tail),
                    !hasTrailingBytes(path, size: fact.bytes ?? 0)
                {
                    fact.state = "corrupt"
                    fact.problem = "the file is truncated (no RDB end marker)"
                }
            } else if isCompressed {
                fact.state = "unreadable"
                fact.problem = "the file is truncated, or its compression is newer than this rcdoctor"
            } else {
                fact.state = "corrupt"
                fact.problem =
                    Self.wrappers.first { head.starts(with: $0.magic) }.map { "the file is in \($0.name) format" }
                    ?? "the file does not begin with an RDB header (REDIS or VALKEY and a version)"
            }
        }
        facts.append(fact)
    }

    private func compressedHeader(of path: String) -> RDBHeader? {
        guard let start = try? files.read(path, part: .start(Self.compressedHeadBytes)) else { return nil }
        let frame = Array(start.dropFirst(RDBHeader.compressionEnvelope.length))
        return Archive.decompress(frame, upTo: RDBHeader.length).flatMap { RDBHeader($0) }
    }

    /// Whether bytes such as block padding follow a complete RDB file; servers stop reading at the checksum.
    private func hasTrailingBytes(_ path: String, size: Int) -> Bool {
        guard let bytes = try? files.read(path, part: .end(Self.endMarkerSearchBytes)) else { return false }
        if bytes.count >= size { return Self.isReadable(RDBReader.source(bytes)) }
        // The checksum may end in zeros itself, and is all zeros with `rdbchecksum no`.
        guard let last = bytes.lastIndex(where: { $0 != 0 }) else { return false }
        return bytes.indices[last...].prefix(9).contains { RDBHeader.isComplete(end: bytes[...$0]) }
    }

    /// Whether an RDB file can be parsed to the end and its checksum matches.
    private static func isReadable(_ source: @escaping RDBReader.Source) -> Bool {
        do throws(RDBError) {
            var reader = try RDBReader(source: source)
            while try reader.next() != nil {}
            return true
        } catch {
            return false
        }
    }

    private mutating func addAOF(_ data: DataDirectory) {
        let hasManifest = files.modificationTime(of: data.manifest) != nil
        let hasFile = files.modificationTime(of: data.aof) != nil
        if hasManifest || data.hasAOFDirectory == true && data.writesAOF == true {
            addManifest(data.manifest)
        }
        if hasFile || data.hasAOFDirectory == false && data.writesAOF == true {
            addCommands(data.aof, kind: "aof", isLast: true)
        } else if data.hasAOFDirectory == nil, data.writesAOF == true, !hasManifest {
            var missing = fact("aof", path: data.aof)
            missing.state = "missing"
            facts.append(missing)
        }
    }

    private mutating func addManifest(_ path: String) {
        let directory = FilePath.directory(of: path)
        var fact = fact("aof-manifest", path: path)
        var manifest: AOFManifest?
        if let (head, _) = inspect(&fact, head: 1 << 20, tail: 16) {
            let content = AOFManifest(String(decoding: head, as: UTF8.self))
            manifest = content
            if let problem = content.problem {
                fact.state = "corrupt"
                fact.problem = problem
            }
        }
        facts.append(fact)
        guard let manifest else { return }
        if let base = manifest.base {
            let path = FilePath.absolute(base.name, in: directory)
            if base.name.hasSuffix(".rdb") {
                addRDB(path, kind: "aof-base")
            } else {
                addCommands(path, kind: "aof-base", isLast: manifest.incremental.isEmpty)
            }
        }
        for entry in manifest.incremental {
            let isLast = entry == manifest.incremental.last
            addCommands(FilePath.absolute(entry.name, in: directory), kind: "aof-incr", isLast: isLast)
        }
    }

    /// An AOF, which before 7.0 may begin with an RDB.
    ///
    /// - Parameter isLast: only the last file may end within a command.
    private mutating func addCommands(_ path: String, kind: String, isLast: Bool) {
        var fact = fact(kind, path: path)
        if let (head, tail) = inspect(&fact, head: RDBHeader.length, tail: Self.tail) {
            let header = RDBHeader(head)
            fact.rdbVersion = header?.version
            fact.serverVersion = header?.serverVersion
            if header == nil, let first = head.first, first != UInt8(ascii: "*"), first != UInt8(ascii: "#") {
                fact.state = "corrupt"
                fact.problem = "the file does not begin with a command or an RDB preamble"
            } else if header == nil, let end = head.firstIndex(of: 0x0A), end > 0, head[end - 1] != 0x0D {
                fact.state = "corrupt"
                fact.problem = "its line endings were converted from CRLF to LF"
            } else if header?.isNewer != true {
                evaluate(
                    tail,
                    isComplete: header == nil && tail.count == fact.bytes,
                    hasRDB: header != nil,
                    isLast: isLast,
                    fact: &fact
                )
            }
        }
        facts.append(fact)
    }

    private func evaluate(_ tail: [UInt8], isComplete: Bool, hasRDB: Bool, isLast: Bool, fact: inout DataFileFact) {
        // An AOF that was just rewritten is an RDB and nothing more.
        if hasRDB, RDBHeader.isComplete(end: tail) { return }
        switch AOFTail(tail, isStart: isComplete) {
        case .whole, .unknown: break
        case .truncated:
            fact.state = isLast ? "truncated" : "corrupt"
            fact.problem = "its last command is truncated"
        case .junk:
            let fileBytes = fact.bytes ?? 0
            // Bytes of an RDB may look like the beginning of a command.
            guard !hasRDB || tail.count < fileBytes else { return }
            fact.state = "corrupt"
            fact.problem = "the file contains data that is not a valid command"
        }
    }

    private mutating func addTemporary(_ path: String) {
        var fact = fact("temp", path: path)
        _ = inspect(&fact, head: 1, tail: 1)
        if fact.state != "missing" { facts.append(fact) }
    }

    /// Advances the recorded file ages, for when a sample is reused without reading the files again.
    package mutating func age(by seconds: Int) {
        for index in facts.indices {
            facts[index].ageSeconds = facts[index].ageSeconds?.plus(seconds)
            facts[index].createdSeconds = facts[index].createdSeconds?.plus(seconds)
        }
    }

    /// Bytes of commands, and of the RDB that they begin with.
    var aofBytes: Int {
        facts.filter { $0.kind.hasPrefix("aof") && $0.kind != "aof-manifest" }.reduce(0) { $0.plus($1.bytes ?? 0) }
    }

    var collection: CollectionFact { CollectionFact(node: node, collector: .dataFiles, status: .ok) }
}

extension DataFileFact {
    /// Replaces the judgement of a file's ends with that of the whole file.
    fileprivate mutating func apply(_ check: RDBCheck) {
        guard let error = check.error else {
            (state, problem) = ("ok", nil)
            return
        }
        if error.isUnknownFormat {
            (state, problem) = ("unreadable", "not verified, because \(error)")
        } else if state == "ok" {
            (state, problem) = ("corrupt", error.description)
        }
    }
}

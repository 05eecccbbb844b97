import ClusterModel
import Foundation
package import Keyspace
import Localization
package import Nodes
import Platform
import SavedData

/// Reads the keys of RDB files, streaming; a directory stands for its backup, its AOF base or its dump.
///
/// Damage and cancellation are noted in the report, which keeps the keys read up to that point.
package struct DumpCollector {
    /// A file that can't be opened, or is not an RDB; the text names it and says what to do.
    package struct ReadError: Error, CustomStringConvertible {
        package let description: String
    }

    private let options: KeyOptions
    private var report: KeyReport
    private var tally: KeyTally
    /// The first file with each replication ID.
    private var histories: [String: String] = [:]

    /// Reads the dumps into one report.
    ///
    /// - Parameter paths: Files, directories or manifests; `-` is standard input.
    package static func collect(_ paths: [String], options: KeyOptions) throws(ReadError) -> KeyReport {
        var collector = DumpCollector(options)
        var files: [String] = []
        for path in paths { files += try collector.dumps(at: path) }
        for file in files.withoutDuplicates where !Task.isCancelled { try collector.read(file) }
        if Task.isCancelled { collector.report.notes.insert((nil, .interrupted), at: 0) }
        var report = collector.report
        report.complete(with: collector.tally)
        return report
    }

    private init(_ options: KeyOptions) {
        self.options = options
        report = KeyReport(isOfFiles: true, top: options.top)
        tally = KeyTally(top: options.top)
    }

    private mutating func dumps(at path: String) throws(ReadError) -> [String] {
        guard path != "-" else { return [path] }
        guard access(path, R_OK) == 0 else { throw Self.unreadable(path, number: errno) }
        guard let place = SavedDirectory.path(for: path), let directory = try? SavedDirectory(place) else {
            return [path.hasSuffix(SavedAOF.manifestSuffix) ? try Self.base(of: SavedAOF(path: path)) : path]
        }
        if let listing = directory.listing { return try shards(of: listing) }
        if directory.dumps.count == 1 { return directory.dumps }
        guard directory.dumps.isEmpty, directory.aofs.count == 1 else {
            let found = directory.dumps.isEmpty && directory.aofs.isEmpty ? "no RDB file" : "several files with keys"
            throw ReadError(description: "\(path) contains \(found). Specify the files to read.")
        }
        return [try Self.base(of: directory.aofs[0])]
    }

    private mutating func shards(of listing: BackupListing) throws(ReadError) -> [String] {
        let language = Language.current
        let files = listing.shards.map(\.path).filter(FileTree().isFile)
        if files.isEmpty, let mismatch = listing.mismatches.first {
            throw ReadError(description: "\(mismatch.path): \(mismatch.text(in: language))")
        }
        report.notes += listing.mismatches.map { ($0.path, .backupMismatch(reason: $0.text(in: language))) }
        report.notes += listing.gaps.map { (listing.path, .backupGap(sentence: $0)) }
        return files
    }

    private static func base(of aof: SavedAOF) throws(ReadError) -> String {
        guard let base = aof.parts.first, !base.hasSuffix(".incr.aof") else {
            throw ReadError(
                description: "\(aof.path) lists no base file. Run BGREWRITEAOF on the server to create one."
            )
        }
        return base
    }

    /// The size of the incremental files of the AOF that has this base; nil if no manifest next to it lists them.
    private static func incrementalBytes(after base: String) -> Int? {
        // A base is named NAME.SEQUENCE.base.rdb, and its manifest NAME.manifest.
        guard let stem = base.wholeMatch(of: /(.*)\.\d+\.base\.rdb/)?.1 else { return nil }
        let parts = SavedAOF(path: stem + SavedAOF.manifestSuffix).parts
        guard parts.first == base else { return nil }
        return try? parts.dropFirst().reduce(0) { $0.plus(try FileTree().status($1).size) }
    }

    private static func unreadable(_ path: String, number: Int32) -> ReadError {
        ReadError(description: FileError.system(path, code: number).description)
    }

    private mutating func read(_ target: String) throws(ReadError) {
        let file = DumpFile(target, progress: options.progress)
        let path = target == "-" ? "standard input" : target
        guard file.descriptor >= 0 else { throw Self.unreadable(path, number: file.failure) }
        let index = report.sources.count
        report.sources.append(KeyReport.Source(name: path))
        var notes: [KeyReport.Note] = []
        var header: RDBHeader?
        var expired = 0
        do throws(RDBError) {
            var reader = try RDBReader(source: file.read)
            header = reader.header
            try addKeys(of: &reader, source: index, expired: &expired)
            if !reader.isVerified { notes.append(.noChecksum) }
            if let offset = reader.offsetOfRest() { notes.append(.moreFollows(offset: offset)) }
        } catch  where Task.isCancelled {
            // Reported once for all files.
        } catch  where file.failure != 0 {
            notes.append(.stopped(reason: String(cString: strerror(file.failure))))
        } catch {
            guard error.reason != .notRDB else { throw ReadError(description: Self.notRDB(path, head: file.head)) }
            let newer = header.flatMap { error.isUnknownFormat ? $0.version : nil }
            notes.append(newer.map { .newerFormat(version: $0, error) } ?? .damaged(error))
        }
        report.sources[index].server = header?.serverVersion?.capitalized
        report.sources[index].written = header?.created
        if expired > 0 { notes.append(.expiredKeys(count: expired)) }
        if let bytes = Self.incrementalBytes(after: target) {
            if bytes > 0 { notes.append(.laterWrites(bytes: bytes)) }
        } else if header?.isAOFBase == true {
            notes.append(.aofBase)
        }
        if let id = header?.position?.id {
            if let other = histories[id] { notes.append(.sameData(as: other)) } else { histories[id] = path }
        }
        report.notes += notes.map { (path, $0) }
    }

    /// Reads the file on this thread, while two others count its keys.
    private mutating func addKeys(of reader: inout RDBReader, source: Int, expired: inout Int) throws(RDBError) {
        let written = reader.header.created.map { $0.times(1000) }
        let patterns = SerialWorker<KeyPatterns, KeyList>(tally.patterns) { $0.add($1) }
        let totals = SerialWorker<KeyTally, KeyList>(tally) { $0.addWithoutPatterns($1, source: source, at: written) }
        defer {
            tally = totals.finish()
            tally.patterns = patterns.finish()
        }
        try reader.readKeys(expired: &expired) { keys in
            patterns.add(keys)
            totals.add(keys)
        }
    }

    private static func notRDB(_ path: String, head: [UInt8]) -> String {
        if head.isEmpty { return "\(path) is empty" }
        if let wrapper = DataFileSample.wrappers.first(where: { head.starts(with: $0.magic) }) {
            return "\(path) is in \(wrapper.name) format. Unpack it, or pipe it into: rcdoctor keys -"
        }
        if head.starts(with: RDBHeader.compressionEnvelope.magic) {
            return "\(path) is truncated, or its compression is newer than this rcdoctor"
        }
        if head.first == UInt8(ascii: "*") || head.starts(with: "#TS:".utf8) {
            return "\(path) is an AOF of commands, which only a server can replay. Start a server with a "
                + "copy of the file, and use that server as the target."
        }
        return "\(path) is not an RDB file: it does not begin with REDIS or VALKEY and a version"
    }
}

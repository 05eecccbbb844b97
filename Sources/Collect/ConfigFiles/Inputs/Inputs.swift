package import ClusterModel
package import Facts
import Foundation
package import Nodes
import Platform
package import Samples
import UserText

/// The user's inputs: files, directories, archives and standard input, each recognized by its content.
///
/// Nothing throws: an input that can't be read or understood is listed in `unknown`. Nothing in an input is run, and
/// no address in one is contacted. Of a long text only the last 4 MiB are kept.
package struct Inputs: Sendable {
    package private(set) var snapshots: [String] = []
    package private(set) var captures: [String] = []
    /// Config files and the like, and directories to search for them; absolute paths.
    package private(set) var files: [String] = []
    package private(set) var directories: [String] = []
    /// The inputs as they are shown: absolute paths, or `-`.
    package private(set) var targets: [String] = []
    /// The names of the inputs of which temporary copies were made, by the path of the copy.
    package private(set) var copies: [String: String] = [:]
    /// The files that were found within pasted text, by the path of their copy.
    package private(set) var pastedFiles: [String: PastedFile] = [:]
    /// The last text with nothing to examine but a few settings; it may be an error message, and may hold passwords.
    package private(set) var unrecognizedText: Secret?
    private var pastes: [(name: String, paste: Paste)] = []
    private var facts: [InputFact] = []
    private var scratch: [ScratchDirectory] = []

    private static let maxTextBytes = 4 << 20
    /// A pipe that never ends is read up to here.
    private static let maxStreamBytes = 4 << 30
    private static let maxLooseFiles = 2000

    /// - Parameters:
    ///   - targets: paths, or `-` for standard input.
    ///   - configs: paths of files that are config files, whatever they look like.
    package init(_ targets: [String], configs: [String] = []) {
        files = configs.map { URL(fileURLWithPath: $0).standardizedFileURL.path }
        self.targets = files
        for target in targets {
            let path = target == "-" ? target : URL(fileURLWithPath: target).standardizedFileURL.path
            guard !self.targets.contains(path) else { continue }
            self.targets.append(path)
            if FileTree().isDirectory(path) {
                directories.append(path)
            } else if path.hasSuffix(".rcd") {
                // The snapshot reader gives the best error for a damaged file.
                snapshots.append(target)
            } else {
                add(path, as: target == "-" ? InputFact.standardInput : target)
            }
        }
    }

    /// The inputs that were not understood, each with the reason.
    package var unknown: [InputFact] { facts.filter { $0.kind == "unknown" } }

    /// Whether replies or logs were found.
    package var hasPastes: Bool { !pastes.isEmpty }

    /// Whether pasted text describes the servers better than the config files do.
    ///
    /// Replies always do. A log does if the config is an excerpt, which may not even show the cluster mode.
    package var supersedesFiles: Bool {
        pastes.contains { !$0.paste.replies.isEmpty || $0.paste.check.isComplete }
            || hasPastes && pastedFiles.values.contains { $0.isExcerpt && $0.name == "redis.conf" }
    }

    /// Adds the log lines, replies and config files that came with an error message, if there are any.
    ///
    /// - Throws: if a temporary copy of a config file can't be written.
    package mutating func add(pastedWithMessage text: String) throws {
        if try add(Paste(text), name: InputFact.messageName), !targets.contains("-") { targets.append("-") }
    }

    /// Records why `files` and `directories` gave no server.
    ///
    /// - Parameters:
    ///   - found: the classification of the files that looked relevant.
    ///   - reason: the overall reason, used if no other input was recognized either.
    package mutating func refuse(_ found: [InputFact], otherwise reason: String) {
        let named = { [copies] (text: String) in copies.reduce(text) { $0.replacing($1.key, with: $1.value) } }
        let refused = found.filter { $0.kind == "unknown" }
        for input in refused.prefix(20) {
            refuse(named(input.path), reason: named(input.detail ?? "unrecognized format"))
        }
        guard refused.isEmpty, !hasPastes, captures.isEmpty else { return }
        refuse(named((files + directories).joined(separator: " ")), reason: named(reason))
    }

    private mutating func refuse(_ name: String, reason: String) { note(name, kind: "unknown", detail: reason) }

    /// Searches the directories for logs, text files and captures.
    ///
    /// Next to a deployment they are often old, or examples; there they are read only if they came in an archive.
    package mutating func searchDirectories(hasServers: Bool) {
        for directory in directories where !hasServers || copies[directory] != nil {
            // Documentation and source code quote examples.
            let skipped = [".md", ".rst", ".html", ".java", ".go", ".py", ".js", ".ts", ".c", ".rs", ".rb", ".tcl"]
            let found = ConfigFinder.paths(below: directory, maxDepth: 4, in: FileTree()).paths.filter(
                FileTree().isFile
            )
            .filter { path in
                !skipped.contains(where: path.hasSuffix)
                    && !FilePath.name(of: path).lowercased().hasPrefix("readme")
            }
            if found.count > Self.maxLooseFiles {
                refuse(
                    copies[directory] ?? directory,
                    reason: "only the first \(Self.maxLooseFiles) of its files were searched for logs and replies"
                )
            }
            for path in found.prefix(Self.maxLooseFiles) {
                var single = Inputs([])
                single.add(path, as: copies[directory].map { $0 + path.dropFirst(directory.count) } ?? path, depth: 1)
                guard single.files.isEmpty || single.hasPastes, single.directories.isEmpty, single.unknown.isEmpty
                else { continue }
                for name in single.files.compactMap({ single.copies[$0] }) {
                    let reason = "settings mixed with other text; to check them, scan the file alone"
                    facts.append(InputFact(path: name, kind: InputFact.textKind, detail: reason, skipped: reason))
                }
                pastes += single.pastes
                captures += single.captures
                facts += single.facts
                scratch += single.scratch
            }
        }
    }

    /// Writes the type of each input and the facts from pasted text, replacing temporary paths with input names.
    ///
    /// - Parameters:
    ///   - live: the replies of running nodes; empty if none was queried.
    ///   - nodesWithLogs: those whose logs were read on their hosts.
    package func write(
        to store: FactStore,
        beside live: LiveSample,
        nodesWithLogs: Set<NodeName>,
        numbers: inout SampleOrdinals
    ) throws {
        try store.add(facts)
        try PasteSample(pastes, beside: live, nodesWithLogs: nodesWithLogs)
            .write(to: store, hasConfig: !files.isEmpty, numbers: &numbers)
        for (path, name) in copies { try store.replace(path: path, with: name) }
    }

    private mutating func note(_ name: String, kind: String, detail: String? = nil) {
        facts.append(InputFact(path: name, kind: kind, detail: detail))
    }

    private mutating func add(_ path: String, as name: String, depth: Int = 0) {
        do {
            let handle =
                path == "-" ? FileHandle.standardInput : try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            try read(handle, path: FileTree().isFile(path) ? path : nil, name: name, depth: depth)
        } catch let failure as UnreadableInputError {
            refuse(name, reason: failure.reason)
        } catch {
            refuse(name, reason: "the file can't be read: \(SystemReason.of(error))")
        }
    }

    /// - Parameter path: nil for a pipe.
    private mutating func read(_ handle: FileHandle, path: String?, name: String, depth: Int) throws {
        var head: [UInt8] = []
        while head.count < InputFormat.headSize, let more = try handle.read(upToCount: InputFormat.headSize),
            !more.isEmpty
        {
            head += more
        }
        let hasFileName = [".conf", ".rdb", ".aof", ".acl", ".yml", ".yaml", ".sh"].contains(where: name.hasSuffix)
        let format = hasFileName ? InputFormat(head: head) : InputFormat(pastedHead: head)
        // A file that is too damaged to be recognized is still classified by its name.
        let isNamed = path != nil && depth == 0 && hasFileName
        let pipe = path == nil && format != .text && format != .binary ? try directory(inMemory: true) : nil
        let file = { (usual: String) in try path ?? pipe?.write(head, then: handle, as: usual) ?? name }
        switch format {
        case .snapshot: snapshots.append(try file("snapshot.rcd"))
        case .capture: addCapture(try file("capture.pcap"), name: name)
        case .serverFile(let usual): addFile(try file(usual), name: name, isCopy: path == nil || depth > 0)
        case .archive: try addArchive(try file("archive"), name: name, inMemory: path == nil, depth: depth)
        case .text, .binary:
            let (text, isCut) = format == .text ? try Self.tail(handle, head: head, isFile: path != nil) : ("", false)
            let paste = Paste(text)
            if isNamed, paste.isEmpty, !text.contains("```"), let path {
                return addFile(path, name: name, isCopy: false)
            }
            if try add(paste, name: name) {
                if isCut {
                    let reason =
                        "only the last \(Self.maxTextBytes >> 20) MB were read; split the text to scan the rest"
                    facts.append(
                        InputFact(path: name + " (start)", kind: InputFact.textKind, detail: reason, skipped: reason)
                    )
                }
                if paste.isEmpty, paste.files.allSatisfy(\.isExcerpt),
                    paste.skipped.description(for: .errorMessage) != nil
                {
                    unrecognizedText = Secret(text)
                }
                return
            }
            unrecognizedText = Secret(text)
            let what =
                head.isEmpty
                ? "the input is empty" : format == .binary ? "the input is binary data of an unknown format" : nil
            refuse(
                name,
                reason: what ?? "the input contains no Redis or Valkey command output, log lines or configuration"
            )
        }
    }

    private mutating func addArchive(_ file: String, name: String, inMemory: Bool, depth: Int) throws {
        let archive = try Archive(path: file)
        guard archive.entry != nil else { throw UnreadableInputError("the input is empty") }
        guard depth == 0 || depth == 1 && archive.isSingleFile else {
            throw UnreadableInputError("nested archives are not supported. Extract the inner archive first")
        }
        // Captures are decompressed while they are read, as they may have any size.
        if archive.isSingleFile, InputFormat(head: try Archive(path: file).read(upTo: 4)) == .capture {
            return addCapture(file, name: name)
        }
        let isSingleFile = archive.isSingleFile
        let unpacked = try archive.extract(to: directory(inMemory: inMemory))
        if isSingleFile { return add(unpacked, as: name, depth: depth + 1) }
        directories.append(unpacked)
        copies[unpacked] = name
        note(name, kind: "archive")
    }

    private mutating func addCapture(_ path: String, name: String) {
        captures.append(path)
        note(name, kind: "capture")
    }

    private mutating func addFile(_ path: String, name: String, isCopy: Bool) {
        files.append(path)
        if isCopy { copies[path] = name }
    }

    /// Adds the contents of a text, and lists its skipped lines; false if nothing in it was recognized.
    private mutating func add(_ paste: Paste, name: String) throws -> Bool {
        guard !paste.isEmpty || !paste.files.isEmpty else { return false }
        try addCopies(of: paste.files, name: name)
        // `why` reads the errors and the rest of its message itself.
        let isMessage = name == InputFact.messageName
        if !paste.isEmpty || !paste.errors.isEmpty && !isMessage { pastes.append((name, paste)) }
        for reason in SkippedLines.Reason.allCases where !isMessage {
            guard let lines = paste.skipped.description(for: reason) else { continue }
            facts.append(
                InputFact(
                    path: "\(name) (\(lines))",
                    kind: InputFact.textKind,
                    detail: reason.rawValue,
                    skipped: reason == .prose ? nil : reason.rawValue
                )
            )
        }
        return true
    }

    private mutating func addCopies(of blocks: [PastedFile], name: String) throws {
        guard !blocks.isEmpty else { return }
        let directory = try directory(inMemory: true)
        for block in blocks {
            // Servers that have nothing else to tell them apart are named after their directories.
            let number = pastedFiles.count + 1
            let host = PlaceholderHost.pastedBlock(number).text
            mkdir("\(directory.path)/\(host)", 0o700)
            let file = try directory.write(Array(block.contents.utf8), as: "\(host)/\(block.name)")
            addFile(file, name: blocks.count == 1 ? name : "\(name) (block \(number))", isCopy: true)
            pastedFiles[file] = block
        }
    }

    /// Reads the last `maxTextBytes` of a text, given the head that was already read.
    private static func tail(_ handle: FileHandle, head: [UInt8], isFile: Bool) throws -> (text: String, isCut: Bool) {
        var bytes = head
        var total = head.count
        if isFile {
            let start = max(
                UInt64(head.count),
                max(try handle.seekToEnd(), UInt64(maxTextBytes)) - UInt64(maxTextBytes)
            )
            try handle.seek(toOffset: start)
            if start > head.count {
                bytes = []
                total = Int(start)
            }
        }
        while total < maxStreamBytes || isFile && bytes.count < maxTextBytes,
            let more = try handle.read(upToCount: 1 << 20), !more.isEmpty
        {
            bytes += more
            total += more.count
            if bytes.count > 2 * maxTextBytes { bytes.removeFirst(maxTextBytes) }
        }
        let isCut = total > maxTextBytes
        guard let text = String(savedText: isCut ? head.utf16ByteOrderMark + bytes.suffix(maxTextBytes) : bytes) else {
            throw UnreadableInputError("the text is not valid UTF-16. Save it as UTF-8")
        }
        // Drop the partial first line.
        return (isCut ? String(Substring(text.utf8.drop { $0 != 0x0A })) : text, isCut)
    }

    private mutating func directory(inMemory: Bool) throws -> ScratchDirectory {
        let directory = try ScratchDirectory(inMemory: inMemory)
        scratch.append(directory)
        return directory
    }
}

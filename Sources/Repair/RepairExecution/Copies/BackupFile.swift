package import ClusterModel
import Foundation
import Keyspace
import Platform
import RESP

/// A backup: commands in RESP, so that a server can also load it as an AOF.
///
///     ECHO "rcdoctor-copy {version, node and cluster, as JSON}"
///     FUNCTION LOAD code                      for each library
///     SELECT number                           for each database, followed by
///     RESTORE key expiry payload ABSTTL       for each key
///     ECHO "rcdoctor-copy-end NUMBER-OF-KEYS"
///
/// Backups from version 1.0.0 contain only SELECT and RESTORE.
package struct BackupFile: Sendable {
    /// The node and cluster that the data came from.
    package struct Origin: Sendable, Codable {
        package let node: NodeName
        package let cluster: ClusterIdentity
    }

    /// Turns keys into the commands of a backup, and counts them.
    struct KeyEncoder {
        private(set) var count = 0
        private var database: Int?

        mutating func commands(for key: DumpedKey) -> [RESPCommand] {
            let selection = key.database == database ? [] : [RESPCommand("SELECT", .number(key.database))]
            database = key.database
            count += 1
            return selection + [key.restoreCommand()]
        }
    }

    /// How many bytes are read or written at a time, unless a key is larger.
    static let batchBytes = 1 << 20

    private static let format = StoredFormat(version: 1)
    private static let startMark = "rcdoctor-copy "
    private static let endMark = "rcdoctor-copy-end "

    static func start(_ origin: Origin) throws -> RESPCommand {
        RESPCommand("ECHO", .text(startMark + String(decoding: try format.encode(origin), as: UTF8.self)))
    }

    /// Whether these first bytes of a file are those of `start`.
    static func hasStartMark(_ head: [UInt8]) -> Bool { head.prefix(64).contains(Array(startMark.utf8)) }

    static func load(library code: [UInt8]) -> RESPCommand { RESPCommand("FUNCTION", "LOAD", .bytes(code)) }

    static func end(keys: Int) -> RESPCommand { RESPCommand("ECHO", .text("\(endMark)\(keys)")) }

    let path: String
    /// Nil for a backup from version 1.0.0, which also has no end marker.
    package private(set) var origin: Origin?
    /// The code of each function library.
    private(set) var libraries: [[UInt8]] = []

    /// Reads the whole file once.
    ///
    /// - Throws: `JournalError` if it can't be read, is truncated, or is not a backup.
    package init(path: String) throws {
        self.path = path
        var reader = try Reader(path: path)
        var count = 0
        var declared = Int?.none
        while let entry = try reader.next() {
            guard declared == nil else { throw reader.corruptionError }
            switch entry {
            case .key: count += 1
            case .library(let code): libraries.append(code)
            case .mark(let text) where text.hasPrefix(Self.endMark): declared = Int(text.dropFirst(Self.endMark.count))
            case .mark(let text):
                let json = Data(text.dropFirst(Self.startMark.count).utf8)
                do {
                    origin = try Self.format.decode(Origin.self, from: json, in: path)
                } catch {
                    throw error is NewerFormatError ? JournalError("\(error)") : reader.corruptionError
                }
            }
        }
        guard origin == nil ? count > 0 : declared == count else { throw reader.corruptionError }
    }

    /// Reads the entries of a file in order, in bounded memory.
    struct Reader {
        enum Entry {
            case key(DumpedKey)
            case library([UInt8])
            case mark(String)
        }

        let corruptionError: JournalError
        let file: FileHandle
        /// The size of the file limits the size of a key.
        private var parser = RESPParser(limits: RESPLimits(bulkLength: 1 << 40, totalBytes: 1 << 40))
        private var database = 0

        init(path: String) throws {
            guard let file = FileHandle(forReadingAtPath: path) else {
                throw JournalError("\(path) can't be read. Specify the path that rcdoctor fix printed.")
            }
            self.file = file
            corruptionError = JournalError(
                "\(path) is not an RDB file, an AOF, or a complete backup from rcdoctor fix. If it is compressed, "
                    + "unpack it. If you copied the file here, copy it again."
            )
        }

        mutating func next() throws -> Entry? {
            while let arguments = try nextCommand() {
                func text(_ index: Int) -> String { String(decoding: arguments[index], as: UTF8.self) }
                switch (text(0), arguments.count) {
                case ("RESTORE", 5) where text(4) == "ABSTTL":
                    guard let expiry = Int(text(2)) else { throw corruptionError }
                    return .key(
                        DumpedKey(database: database, name: arguments[1], expiry: expiry, payload: arguments[3])
                    )
                case ("FUNCTION", 3): return .library(arguments[2])
                case ("ECHO", 2): return .mark(text(1))
                case ("SELECT", 2):
                    guard let number = Int(text(1)) else { throw corruptionError }
                    database = number
                default: throw corruptionError
                }
            }
            return nil
        }

        private mutating func nextCommand() throws -> [[UInt8]]? {
            while true {
                let value: RESPValue?
                do { value = try parser.nextValue() } catch { throw corruptionError }
                if let value {
                    guard let arguments = value.array?.compactMap(\.bytes), !arguments.isEmpty else {
                        throw corruptionError
                    }
                    return arguments
                }
                guard let chunk = try file.read(upToCount: batchBytes), !chunk.isEmpty else {
                    guard parser.pendingBytes == 0 else { throw corruptionError }
                    return nil
                }
                parser.append(chunk)
            }
        }
    }
}

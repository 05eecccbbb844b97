import ConfigFiles
import Examination
import Facts
import Foundation
import Hosts
import Localization
import Platform

/// The targets of `fix`, split into config files, directories and running nodes.
struct FileTargets {
    let files: [String]
    let directories: [String]
    /// The other targets: running nodes.
    let nodes: [String]

    /// Nil if no target is a file or directory.
    init?(_ targets: [String], isClusterName: (String) -> Bool = { _ in false }) {
        let paths = targets.filter { !isClusterName($0) }
        let directories = paths.filter(Self.isDirectory)
        let named = paths.filter { !Self.isDirectory($0) && ($0.hasSuffix(".conf") || Self.isServerFile($0)) }
        guard !directories.isEmpty || !named.isEmpty else { return nil }
        self.directories = directories.map(Self.absolute)
        files = named.map(Self.absolute)
        nodes = targets.filter { !directories.contains($0) && !named.contains($0) }
    }

    /// The targets of an earlier scan; throws if one of them can't be changed in place.
    init(_ scan: EarlierScan) throws {
        // A scan stores its absolute paths with spaces between them, and a path may contain spaces too.
        let paths = scan.title.targets.joined(separator: " ").split(separator: #/ (?=/)/#).map(String.init)
        let inputs = scan.title.targets.contains("-") ? nil : Inputs(paths)
        guard let inputs, inputs.copies.isEmpty else {
            throw CommandError(
                .usage,
                localized: "the last scan read an archive or pasted text. Specify a directory: rcdoctor fix DIR"
            )
        }
        directories = inputs.directories
        files = inputs.files
        nodes = []
    }

    /// Returns sources that examine the files and the installed binaries, but no running nodes.
    func sources() throws -> Sources {
        var sources = Sources()
        do throws(FileExaminationError) {
            sources.files = try FileCollector(files: files, directories: directories)
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
        sources.tools = ToolCollector(directories: directories)
        return sources
    }

    private static func isDirectory(_ path: String) -> Bool {
        var isDirectory: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) && isDirectory.boolValue
    }

    /// Whether `scan` would read the file in place, as it does a compose file or a start script.
    private static func isServerFile(_ path: String) -> Bool {
        FileTree().isFile(absolute(path)) && Inputs([path]).files == [absolute(path)]
    }

    private static func absolute(_ path: String) -> String { URL(fileURLWithPath: path).standardizedFileURL.path }

    static func isSocket(_ path: String) -> Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.type] as? FileAttributeType == .typeSocket
    }
}

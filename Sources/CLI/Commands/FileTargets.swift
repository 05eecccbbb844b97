import ConfigFiles
import Examination
import Facts
import Foundation
import Hosts
import Localization

/// The targets of `fix`, split into config files, directories and running nodes.
struct FileTargets {
    let files: [String]
    let folders: [String]
    /// The other targets: running nodes.
    let nodes: [String]

    /// Nil if no target is a file or directory.
    init?(_ targets: [String]) {
        let folders = targets.filter(Self.isFolder)
        let named = targets.filter { $0.hasSuffix(".conf") && !Self.isFolder($0) }
        guard !folders.isEmpty || !named.isEmpty else { return nil }
        self.folders = folders.map(Self.absolute)
        files = named.map(Self.absolute)
        nodes = targets.filter { !folders.contains($0) && !named.contains($0) }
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
        (folders, files, nodes) = (inputs.folders, inputs.files, [])
    }

    /// Returns sources that examine the files and the installed binaries, but no running nodes.
    func sources() throws -> Sources {
        var sources = Sources()
        do throws(FileExaminationError) {
            sources.files = try FileCollector(files: files, folders: folders)
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
        sources.tools = ToolCollector(folders: folders)
        return sources
    }

    private static func isFolder(_ path: String) -> Bool {
        var isFolder: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
    }

    private static func absolute(_ path: String) -> String { URL(fileURLWithPath: path).standardizedFileURL.path }

    static func isSocket(_ path: String) -> Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.type] as? FileAttributeType == .typeSocket
    }
}

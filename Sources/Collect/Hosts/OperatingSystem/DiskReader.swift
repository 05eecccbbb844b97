import ClusterModel
import Facts
import Platform

/// The file system on which a node keeps its data.
struct DiskReader {
    /// A disk with less than 1/n of its space free is searched for its largest file.
    private static let lowSpaceDivisor = 10

    private let files: FileTree
    private let mounts: [Mount]
    /// The mount points of separate disks, according to /etc/fstab.
    private let expectedMountPoints: [String]

    private struct Mount {
        let device: String
        let path: String
        let kind: String
        let isReadOnly: Bool
    }

    init(files: FileTree) {
        self.files = files
        mounts = (files.text("/proc/mounts") ?? "").split(separator: "\n").compactMap { line in
            let fields = line.split(separator: " ").map(String.init)
            guard fields.count > 3 else { return nil }
            let options = fields[3].split(separator: ",")
            return Mount(device: fields[0], path: fields[1], kind: fields[2], isReadOnly: options.contains("ro"))
        }
        let table = (files.text("/etc/fstab") ?? "").split(separator: "\n")
            .map { $0.split(whereSeparator: \.isWhitespace) }
            .filter { $0.count > 3 && !$0[0].hasPrefix("#") && $0[1].hasPrefix("/") }
        let root = table.first { $0[1] == "/" }?[0]
        // Parts of the system's own disk may be mounted elsewhere, too.
        expectedMountPoints = table.filter {
            $0[1] != "/" && $0[0] != root && !$0[3].split(separator: ",").contains("noauto")
        }
        .map { String($0[1]) }
    }

    /// - Parameters:
    ///   - files: the file system as the server sees it, which differs in a container.
    ///   - permissions: the server's permissions, if known.
    func fact(_ node: NodeName, directory: String, files: FileTree, permissions: ProcessPermissions?) -> DiskFact? {
        guard let space = files.space(directory) else { return nil }
        // Of two mounts on one path, the later hides the earlier.
        let mount = mounts.reversed().filter { Self.isAncestor($0.path, of: directory) }.max {
            $0.path.count < $1.path.count
        }
        let isFull = space.free < space.total / Self.lowSpaceDivisor
        let hog = isFull ? mount.flatMap { LargestFile(below: $0.path, of: space.total, files: self.files) } : nil
        return DiskFact(
            node: node,
            path: directory,
            totalBytes: space.total,
            freeBytes: space.free,
            freeInodes: space.freeInodes,
            kind: mount?.kind,
            device: mount?.device,
            readOnly: mount?.isReadOnly,
            unmounted: expectedMountPoints.first { Self.isAncestor($0, of: directory) && !hasDisk($0) },
            writable: permissions.flatMap { permissions in (try? files.status(directory)).map(permissions.mayWrite) },
            largestFile: hog?.path,
            largestBytes: hog?.bytes,
            largestHolder: hog?.holder
        )
    }

    /// Whether something is mounted there that is not a directory of the system's own disk.
    private func hasDisk(_ path: String) -> Bool {
        let root = mounts.last { $0.path == "/" }?.device
        return mounts.last { $0.path == path }.map { $0.device != root || !$0.device.hasPrefix("/dev/") } ?? false
    }

    private static func isAncestor(_ mount: String, of directory: String) -> Bool {
        mount == "/" || directory == mount || directory.hasPrefix(mount + "/")
    }
}

import Glibc
import UserText

/// The type, permissions, owner, size and modification time of a file, as in stat(2).
package struct FileStatus: Sendable, Equatable {
    package let mode: UInt32
    package let user: Int
    package let group: Int
    /// In bytes.
    package let size: Int
    /// Unix time in seconds.
    package let modificationTime: Int

    package init(mode: UInt32, user: Int, group: Int, size: Int, modificationTime: Int) {
        self.mode = mode
        self.user = user
        self.group = group
        self.size = size
        self.modificationTime = modificationTime
    }

    /// Whether only root and the given user can change the file; a group with the owner's ID counts as private.
    package func isWritableOnlyByRoot(or trustedUser: Int?) -> Bool {
        let others = group == user ? S_IWOTH : S_IWOTH | S_IWGRP
        return (user == 0 || user == trustedUser) && mode & others == 0
    }

    var isDirectory: Bool { mode & S_IFMT == S_IFDIR }
    var isFile: Bool { mode & S_IFMT == S_IFREG }
}

/// The user and group of a process, and what they may write by owner, group and mode.
package struct ProcessPermissions {
    package let user: Int
    let group: Int
    /// Supplementary groups.
    var groups: Set<Int> = []

    package init(user: Int, group: Int, groups: Set<Int> = []) {
        self.user = user
        self.group = group
        self.groups = groups
    }

    package func mayWrite(_ file: FileStatus) -> Bool { may(S_IWOTH, on: file) }
    package func mayRead(_ file: FileStatus) -> Bool { may(S_IROTH, on: file) }

    /// For a directory, whether the process may use the paths below it.
    package func mayExecute(_ file: FileStatus) -> Bool {
        user == 0 ? file.isDirectory || file.mode & (S_IXUSR | S_IXGRP | S_IXOTH) != 0 : may(S_IXOTH, on: file)
    }

    /// These permissions with the group of a file added.
    ///
    /// stat(2) does not show a POSIX ACL, but the group's bits limit what an ACL can grant.
    package func withGroup(of file: FileStatus) -> ProcessPermissions {
        ProcessPermissions(user: user, group: group, groups: groups.union([file.group]))
    }

    /// Root may do everything.
    ///
    /// - Parameter right: the mode bit for "other".
    private func may(_ right: UInt32, on file: FileStatus) -> Bool {
        if user == 0 { return true }
        if file.user == user { return file.mode & right << 6 != 0 }
        if file.group == group || groups.contains(file.group) { return file.mode & right << 3 != 0 }
        return file.mode & right != 0
    }
}

/// Why a file can't be read.
package struct FileError: Error, CustomStringConvertible {
    package let description: String
    /// Whether permission was denied.
    package var isDenied = false
    package var isMissing = false
    /// The path is in a container or on another host, where it may well exist.
    package var mayExistElsewhere = false

    package init(_ description: String) { self.description = description }

    /// Whether bytes of a name were replaced as it was decoded, so that it no longer names the file.
    package static func isUndecodable(_ name: String) -> Bool { name.unicodeScalars.contains("\u{FFFD}") }

    package static func system(_ path: String, code: Int32) -> FileError {
        guard code != ENOENT || !isUndecodable(path) else {
            return FileError("cannot read \(path.printable): the name is not valid UTF-8")
        }
        var failure = FileError("cannot read \(path.printable): \(String(cString: strerror(code)))")
        failure.isDenied = code == EACCES || code == EPERM
        failure.isMissing = code == ENOENT
        return failure
    }
}

extension FileTree {
    /// The first directory of a path, or else the file itself, through which another user can replace the file.
    package func unprotectedPart(of path: String, user: Int?) -> String? {
        let parts = FilePath.parts(path)
        let prefixes = parts.indices.map { "/" + parts[...$0].joined(separator: "/") }
        // Not lazy, so that a remote host gets all queries in one round.
        let statuses = prefixes.map { try? status($0) }
        return zip(prefixes, statuses).first { $1?.isWritableOnlyByRoot(or: user) != true }?.0
    }
}

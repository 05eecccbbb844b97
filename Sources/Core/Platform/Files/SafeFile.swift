package import Foundation
import SystemPackage

/// Creates and replaces files in directories that other users may be able to write to.
///
/// A path is resolved one component at a time, through open directories, so that it can't be redirected after it has
/// been checked. A symbolic link is followed only if no other user controls it.
///
/// All functions throw `Errno`, or `FileError` for such a link. Callers add the path to the message.
package enum SafeFile {
    package enum Owner {
        /// This user, root, or the user who ran sudo.
        case trusted
        case otherUser

        fileprivate init(of file: stat) {
            let user = file.st_uid
            let isTrusted = user == 0 || user == geteuid() || Environment.variables["SUDO_UID"] == String(user)
            self = isTrusted ? .trusted : .otherUser
        }
    }

    /// The bytes of a file, with its owner, group and mode.
    package struct Contents {
        package var data: Data
        fileprivate let status: stat

        package var owner: Owner { Owner(of: status) }
    }

    /// Creates a file for writing; fails with EEXIST if the name is taken, even by a symbolic link.
    package static func create(_ path: String, mode: mode_t = 0o600) throws -> CInt {
        let location = try Location(path, followsLast: false)
        let descriptor = try location.open(flags: O_WRONLY | O_CREAT | O_EXCL, mode: mode)
        location.syncDirectory()
        return descriptor
    }

    /// Opens a file with the flags of open(2); with `O_CREAT`, a new file gets mode 0600.
    package static func open(_ path: String, flags: CInt) throws -> CInt {
        try Location(path, followsLast: true).open(flags: flags, mode: 0o600)
    }

    /// Reads a regular file of at most `FileTree.maxFileBytes`.
    package static func read(_ path: String) throws -> Contents {
        let file = FileHandle(fileDescriptor: try open(path, flags: O_RDONLY | O_NONBLOCK), closeOnDealloc: true)
        let status = try status(of: file)
        guard status.st_mode & S_IFMT == S_IFREG else { throw FileError("\(path) is not a regular file") }
        guard status.st_size <= FileTree.maxFileBytes else { throw Errno.fileTooLarge }
        return Contents(data: try file.readToEnd() ?? Data(), status: status)
    }

    /// Creates or replaces a file atomically, with the owner, group and mode of `contents`, or changes nothing.
    package static func write(_ contents: Contents, to path: String) throws {
        try Location(path, followsLast: true).replace(with: contents.data, mode: 0o600, like: contents.status)
    }

    /// Creates or replaces a file atomically; a pipe or a device is written to instead.
    ///
    /// - Parameter mode: the permissions, before the umask. If nil, an existing file of the same user keeps its group
    ///   and mode, and any other file gets 0666.
    package static func write(_ data: Data, to path: String, mode: mode_t? = nil) throws {
        let location = try Location(path, followsLast: true)
        var old = stat()
        let exists = fstatat(location.directory.fileDescriptor, location.name, &old, AT_SYMLINK_NOFOLLOW) == 0
        if exists, old.st_mode & S_IFMT != S_IFREG {
            let descriptor = try location.open(flags: O_WRONLY | O_APPEND, mode: 0)
            try withSystemReason {
                try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(contentsOf: data)
            }
        } else if exists, mode == nil, old.st_uid == geteuid() {
            try location.replace(with: data, mode: 0o600, like: old)
        } else {
            try location.replace(with: data, mode: mode ?? 0o666, like: nil)
        }
    }

    /// Creates or replaces a private file atomically, without waiting for the disk; a power failure may damage it.
    package static func writeCache(_ data: Data, to path: String) throws {
        try Location(path, followsLast: false).replace(with: data, mode: 0o600, like: nil, isDurable: false)
    }

    /// Gives a file another name in its directory, so that the name survives a power failure.
    package static func rename(_ path: String, to name: String) throws {
        let location = try Location(path, followsLast: false)
        let directory = location.directory.fileDescriptor
        try check(renameat(directory, location.name, directory, name))
        location.syncDirectory()
    }

    /// Creates a directory and its parents, unless they exist, and returns who owns it.
    @discardableResult
    package static func createDirectory(_ path: String, mode: mode_t) throws -> Owner {
        Owner(of: try status(of: Location(path + "/.", followsLast: false, directoryMode: mode).directory))
    }

    /// A name in an open directory.
    private struct Location {
        /// O_PATH, which Glibc hides from Swift; it opens a link itself, and a directory that can't be listed.
        private static let pathOnly: CInt = 0o10_000_000

        var directory: FileHandle
        var name = "."
        /// The name is that of an open descriptor in /proc, such as the one behind /dev/stdout.
        private var isDescriptor = false

        /// - Parameter directoryMode: if set, missing directories are created with this mode.
        init(_ path: String, followsLast: Bool, directoryMode: mode_t? = nil) throws {
            directory = try Self.handle(path.hasPrefix("/") ? "/" : ".", in: AT_FDCWD)
            var rest = FilePath.parts(path)[...]
            var links = 0
            while let next = rest.popFirst() {
                name = next
                if rest.isEmpty, !followsLast { return }
                if let directoryMode { try createDirectory(mode: directoryMode) }
                let entry: FileHandle
                do {
                    entry = try Self.handle(name, in: directory.fileDescriptor)
                } catch Errno.noSuchFileOrDirectory where rest.isEmpty {
                    return
                }
                let found = try status(of: entry)
                guard found.st_mode & S_IFMT == S_IFLNK else {
                    if !rest.isEmpty { directory = entry }
                    continue
                }
                try requireTrusted(link: found)
                var processes = stat()
                isDescriptor = rest.isEmpty && stat("/proc/self", &processes) == 0 && processes.st_dev == found.st_dev
                if isDescriptor { return }
                links += 1
                guard links <= 40 else { throw Errno.tooManySymbolicLinkLevels }
                var target = [UInt8](repeating: 0, count: Int(PATH_MAX))
                let length = readlinkat(entry.fileDescriptor, "", &target, target.count)
                guard length > 0 else { throw Errno(rawValue: errno) }
                if target[0] == UInt8(ascii: "/") { directory = try Self.handle("/", in: AT_FDCWD) }
                rest = FilePath.parts(String(decoding: target[..<length], as: UTF8.self)) + rest
                name = "."
            }
        }

        func open(flags: CInt, mode: mode_t) throws -> CInt {
            try check(openat(directory.fileDescriptor, name, flags | O_CLOEXEC | (isDescriptor ? 0 : O_NOFOLLOW), mode))
        }

        /// Writes a new file under a random name and renames it, which follows no link.
        func replace(with data: Data, mode: mode_t, like original: stat?, isDurable: Bool = true) throws {
            var temporary = self
            temporary.name = ".rcdoctor-\(String(UInt64.random(in: .min ... .max), radix: 36))"
            let descriptor = try temporary.open(flags: O_WRONLY | O_CREAT | O_EXCL, mode: mode)
            let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
            defer { unlinkat(directory.fileDescriptor, temporary.name, 0) }
            if let original {
                guard fchown(descriptor, original.st_uid, original.st_gid) == 0 else {
                    let owner = "\(original.st_uid):\(original.st_gid)"
                    throw FileError("the owner and group (\(owner)) can't be preserved. Run rcdoctor as root")
                }
                try check(fchmod(descriptor, original.st_mode & 0o777))
            }
            try withSystemReason {
                try file.write(contentsOf: data)
                if isDurable { try file.synchronize() }
            }
            try check(renameat(directory.fileDescriptor, temporary.name, directory.fileDescriptor, name))
            if isDurable { syncDirectory() }
        }

        /// Makes a new name survive a power failure, which syncing the file alone does not guarantee.
        ///
        /// A failure is only a warning, because the name has changed already.
        func syncDirectory() {
            let descriptor = openat(directory.fileDescriptor, ".", O_RDONLY | O_CLOEXEC)
            // A directory can be writable without being readable.
            guard descriptor >= 0 else { return }
            defer { close(descriptor) }
            // EINVAL: the file system does not sync directories.
            guard fsync(descriptor) != 0, errno != EINVAL else { return }
            let error = Errno(rawValue: errno)
            Warnings.report("the directory that contains \(name) can't be synced to disk", error: error)
        }

        private func createDirectory(mode: mode_t) throws {
            if mkdirat(directory.fileDescriptor, name, mode) == 0 {
                syncDirectory()
            } else if errno != EEXIST {
                throw Errno(rawValue: errno)
            }
        }

        /// Whoever can write to a directory controls the links in it, unless the directory is sticky.
        private func requireTrusted(link: stat) throws {
            let parent = try status(of: directory)
            // Many systems give each user a private group, which can write to that user's directories.
            let others = geteuid() != 0 && parent.st_gid == getegid() ? S_IWOTH : S_IWOTH | S_IWGRP
            let isShared = parent.st_mode & others != 0 && parent.st_mode & S_ISVTX == 0
            guard isShared || Owner(of: parent) == .otherUser || Owner(of: link) == .otherUser else { return }
            throw FileError(
                "\(name) is a symbolic link that another user can change, so it is not followed. Use the real path"
            )
        }

        private static func handle(_ name: String, in directory: CInt) throws -> FileHandle {
            let descriptor = try check(openat(directory, name, pathOnly | O_NOFOLLOW | O_CLOEXEC))
            return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        }
    }

    private static func status(of file: FileHandle) throws -> stat {
        var status = stat()
        try check(fstat(file.fileDescriptor, &status))
        return status
    }

    @discardableResult
    private static func check(_ result: CInt) throws -> CInt {
        guard result >= 0 else { throw Errno(rawValue: errno) }
        return result
    }
}

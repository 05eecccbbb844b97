package import ClusterModel

/// The file system with a node's data.
package struct DiskFact: Fact {
    static let filledBy: [CollectorName] = [.host]

    /// Address of the node.
    package var node: NodeName
    /// Data directory.
    package var path: PathText
    /// Size of the file system.
    package var totalBytes: Int?
    /// Bytes that the server's user may still write.
    package var freeBytes: Int?
    /// Inodes left; NULL where there is no such limit.
    package var freeInodes: Int?
    /// Type: ext4, xfs, tmpfs, nfs and so on.
    package var kind: PublicText?
    /// Its device, such as /dev/sda1.
    package var device: PathText?
    /// 1 if it is mounted read-only.
    package var readOnly: Bool?
    /// Mount point on the data path that is listed in /etc/fstab but not mounted.
    package var unmounted: PathText?
    /// 1 if the server's user may write in that directory.
    package var writable: Bool?
    /// Path of the largest file there, where less than a tenth is free.
    package var largestFile: PathText?
    /// Its size.
    package var largestBytes: Int?
    /// Process that holds it open although it was deleted, so its space is not freed; NULL if it is still there.
    package var largestHolder: PathText?
}

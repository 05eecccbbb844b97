import Foundation

extension TestCluster {
    private var journalDirectory: String { stateDirectory + "/rcdoctor/journals" }

    /// Everything that the journals of this cluster's repairs hold.
    package func journals() throws -> String {
        let names = try FileManager.default.contentsOfDirectory(atPath: journalDirectory)
        return try names.sorted().map { try String(contentsOfFile: "\(journalDirectory)/\($0)", encoding: .utf8) }
            .joined()
    }

    /// Removes them: forming the cluster left one.
    package func dropJournals() {
        try? FileManager.default.removeItem(atPath: journalDirectory)
    }
}

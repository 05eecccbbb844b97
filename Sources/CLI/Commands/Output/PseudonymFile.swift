import Examination
import Facts
import Foundation
import Platform

/// Pseudonyms, kept beside the last scans, so that the next snapshot uses the same ones.
enum PseudonymFile {
    /// An anonymized copy of the examination.
    ///
    /// - Parameter examiner: evaluates the anonymized facts like the original ones.
    static func hide(_ examination: Examination, _ examiner: Examiner) async throws -> Examination {
        let file = StateFolder.url()?.appending(path: "pseudonyms.json")
        let known = file.flatMap { try? Data(contentsOf: $0) }
        let pseudonyms = known.flatMap { try? JSONDecoder().decode(Pseudonyms.self, from: $0) } ?? Pseudonyms()
        let result = try await examiner.anonymize(examination, pseudonyms)
        guard let file else { return result.examination }
        do {
            try StateFolder.create(file.deletingLastPathComponent())
            try JSONEncoder().encode(result.pseudonyms).write(to: file, options: .atomic)
            try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: file.path)
        } catch {
            Output.error("rcdoctor: the pseudonyms are not saved for the next snapshot: \(error)")
        }
        return result.examination
    }
}

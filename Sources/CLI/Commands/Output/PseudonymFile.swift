import Examination
import Facts
import Foundation
import Platform

/// Pseudonyms, kept beside the last scans, so that the next snapshot uses the same ones.
enum PseudonymFile {
    private static let format = StoredFormat(version: 1)

    /// An anonymized copy of the examination.
    ///
    /// - Parameter examiner: evaluates the anonymized facts like the original ones.
    static func anonymize(_ examination: Examination, with examiner: Examiner) async throws -> Examination {
        let file = StateDirectory.url()?.appending(path: "pseudonyms.json")
        var pseudonyms = Pseudonyms()
        if let file, FileManager.default.fileExists(atPath: file.path) {
            do {
                pseudonyms = try format.read(Pseudonyms.self, from: file.path)
            } catch let error as NewerFormatError {
                throw CommandError(.unreadableInput, "\(error)")
            } catch {
                Output.error("rcdoctor: \(file.path) can't be read, so the pseudonyms differ from earlier ones.")
            }
        }
        let result = try await examiner.anonymize(examination, with: pseudonyms)
        guard let file else { return result.examination }
        do {
            try StateDirectory.create(file.deletingLastPathComponent())
            try SafeFile.write(format.encode(result.pseudonyms), to: file.path, mode: 0o600)
        } catch {
            Output.error("rcdoctor: the pseudonyms could not be saved for the next snapshot: \(error)")
        }
        return result.examination
    }
}

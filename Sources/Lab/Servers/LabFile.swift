package import Foundation
import Platform

/// Files of the lab, with errors that name them.
package enum LabFile {
    /// `lab.json` has the version of all files of a lab.
    static let format = StoredFormat(version: 1)

    package static func makeDirectory(_ path: String) throws(LabError) {
        do {
            try SafeFile.createDirectory(path, mode: 0o700)
        } catch {
            throw LabError.file(path: path, detail: "can't be created: \(SystemReason.of(error))")
        }
    }

    package static func write(_ text: String, to path: String) throws(LabError) {
        do {
            try SafeFile.write(Data(text.utf8), to: path)
        } catch {
            throw LabError.file(path: path, detail: "can't be written: \(SystemReason.of(error))")
        }
    }

    package static func write(json value: some Encodable, to path: String, using encoder: JSONEncoder = JSONEncoder())
        throws(LabError)
    {
        let data: Data
        do {
            data = try encoder.encode(value)
        } catch {
            throw LabError.file(path: path, detail: "can't be written: \(error)")
        }
        try write(String(decoding: data, as: UTF8.self) + "\n", to: path)
    }

    /// Nil if there is no such file.
    package static func read<Value: Decodable>(
        json type: Value.Type,
        from path: String,
        using decoder: JSONDecoder = JSONDecoder()
    ) throws(LabError) -> Value? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        do {
            return try format.decode(type, from: StoredFormat.contents(of: path), in: path, using: decoder)
        } catch is NewerFormatError {
            throw LabError.unreadableRecord(path: path, detail: "it was written by a newer rcdoctor")
        } catch {
            throw LabError.unreadableRecord(
                path: path,
                detail: error is DecodingError
                    ? "it is damaged, or was written by another version" : SystemReason.of(error)
            )
        }
    }

    package static func remove(_ path: String) throws(LabError) {
        guard FileManager.default.fileExists(atPath: path) else { return }
        do {
            try FileManager.default.removeItem(atPath: path)
        } catch {
            throw LabError.file(path: path, detail: "can't be removed: \(SystemReason.of(error))")
        }
    }

    /// The last line of a text file that is not empty, read from its last 4 kB.
    package static func lastLine(_ path: String) -> String {
        guard let file = FileHandle(forReadingAtPath: path) else { return "" }
        defer { try? file.close() }
        guard let end = try? file.seekToEnd() else { return "" }
        try? file.seek(toOffset: end > 4096 ? end - 4096 : 0)
        guard let data = try? file.readToEnd() else { return "" }
        return String(decoding: data, as: UTF8.self).split(separator: "\n").last.map(String.init) ?? ""
    }
}

import Foundation
import Platform
package import RuleFormat

/// The settings files: `$XDG_CONFIG_HOME/rcdoctor/config.yaml`, then `.rcdoctor.yaml` in the working directory.
package struct SettingsFiles {
    /// The file of `--config`, or else the user's own file if that exists.
    private let path: String?
    /// The file in the working directory, which the operator has not chosen; nil with `--config`.
    private var localPath: String?

    package init(_ named: String?, environment: [String: String] = Environment.variables) throws {
        func existing(_ path: String) -> String? { FileManager.default.fileExists(atPath: path) ? path : nil }
        if let named {
            guard existing(named) != nil else { throw InputError("--config: there is no file \(named)") }
            path = named
        } else {
            path = Self.userDirectory(environment: environment).flatMap { existing("\($0)/config.yaml") }
            localPath = existing(".rcdoctor.yaml")
        }
    }

    /// The user's configuration directory; nil if neither XDG_CONFIG_HOME nor HOME is an absolute path.
    package static func userDirectory(environment: [String: String] = Environment.variables) -> String? {
        [environment["XDG_CONFIG_HOME"], environment["HOME"].map { "\($0)/.config" }]
            .compactMap(\.self).first { $0.hasPrefix("/") }.map { "\($0)/rcdoctor" }
    }

    /// Merges all files; the later one wins.
    package func read() throws -> DoctorSettings {
        var settings = DoctorSettings()
        if let path { settings = try Self.parse(String(textFile: path), from: path) }
        if let localPath, let local = try Self.readLocal(localPath) { settings = settings.merged(with: local) }
        return settings
    }

    /// Reads a file that anyone may have put there; nil, with a warning, unless the operator or root owns the file.
    private static func readLocal(_ path: String) throws -> DoctorSettings? {
        let contents = withWarningOnFailure("\(path) is ignored") { try SafeFile.read(path) }
        guard let contents else { return nil }
        guard contents.owner == .trusted else {
            Warnings.report("\(path) is ignored, because another user owns it. To use the file, add --config \(path).")
            return nil
        }
        var settings = try parse(String(decoding: contents.data, as: UTF8.self), from: path)
        // Rules can run commands with the operator's password, and the file may be part of a downloaded project.
        if !settings.directories.isEmpty {
            Warnings.report("the key 'rules' in \(path) is ignored. To load these rules, add --config \(path).")
            settings.directories = []
        }
        return settings
    }

    private static func parse(_ text: String, from path: String) throws -> DoctorSettings {
        do throws(InvalidRulesError) {
            return try SettingsReader.read(text, file: path)
        } catch {
            throw InputError("the settings are invalid:\n\(error.description)")
        }
    }
}

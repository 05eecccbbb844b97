import Foundation
import Platform
package import RuleFormat

/// The settings files: `$XDG_CONFIG_HOME/rcdoctor/config.yaml`, then `.rcdoctor.yaml` in the working directory.
package struct SettingsFiles {
    private let paths: [String]

    package init(_ named: String?, environment: [String: String] = Environment.variables) throws {
        if let named {
            guard FileManager.default.fileExists(atPath: named) else {
                throw InputError("--config: there is no file \(named)")
            }
            paths = [named]
            return
        }
        let candidates = [Self.userDirectory(environment: environment).map { "\($0)/config.yaml" }, ".rcdoctor.yaml"]
        paths = candidates.compactMap(\.self).filter { FileManager.default.fileExists(atPath: $0) }
    }

    /// The user's configuration directory; nil if neither XDG_CONFIG_HOME nor HOME is an absolute path.
    package static func userDirectory(environment: [String: String] = Environment.variables) -> String? {
        [environment["XDG_CONFIG_HOME"], environment["HOME"].map { "\($0)/.config" }]
            .compactMap(\.self).first { $0.hasPrefix("/") }.map { "\($0)/rcdoctor" }
    }

    /// Merges all files; the later one wins.
    package func read() throws -> DoctorSettings {
        var settings = DoctorSettings()
        for path in paths {
            let text = try String(textFile: path)
            do throws(InvalidRulesError) {
                settings = settings.merged(with: try SettingsReader.read(text, file: path))
            } catch {
                throw InputError("the settings are invalid:\n\(error.description)")
            }
        }
        return settings
    }
}

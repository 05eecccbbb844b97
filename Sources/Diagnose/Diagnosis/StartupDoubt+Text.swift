package import Facts
package import Localization

extension StartupDoubt {
    /// Why a line is not known to work, as a clause.
    ///
    /// - Parameter place: the line as `FILE:LINE`, or the module that no line loads.
    package func text(at place: String, setting: String?, in language: Language) -> String {
        let line = setting.map { language.localized("\($0) at \(place)") } ?? place
        return switch self {
        case .unknownEffect: language.localized("the effect of \(line) is unknown")
        case .unknownValue, .rejectedRule: language.localized("the server may reject \(line)")
        case .untestedChange: language.localized("the new value of \(line) is untested")
        case .changedFile: language.localized("the file of \(line) has changed since the start")
        case .moduleNotInFile: language.localized("no loadmodule line has the running module \(place)")
        }
    }
}

import Deployment
package import Localization

extension RefusedCommand: Refusal {
    package func text(in language: Language) -> String {
        isDenied
            ? language.localized("This step needs \(name), which rcdoctor's user is not allowed to run.")
            : language.localized("This step needs \(name), which is disabled on the server.")
    }
}

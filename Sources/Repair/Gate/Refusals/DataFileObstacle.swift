package import ClusterModel
package import Localization

/// Why a server must not write its RDB file or rewrite its AOF.
package enum DataFileObstacle: Refusal, Equatable {
    case shared(NodeName, with: NodeName)
    case unknownPersistence(NodeName)
    case fork(BackupObstacle)

    package func text(in language: Language) -> String {
        switch self {
        case .shared(let node, let other):
            language.localized("\(node) would overwrite a data file of \(other). Give each server its own dir.")
        case .unknownPersistence(let node):
            language.localized(
                "rcdoctor can't read the save points of \(node), and gives no RDB file to a server that has none."
            )
        case .fork(let obstacle):
            obstacle.text(in: language)
        }
    }
}

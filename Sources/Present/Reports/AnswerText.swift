import ClusterModel
import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules
import Samples

/// An answer in the words of a report; the reason is not escaped.
struct AnswerText {
    let answer: QuestionAnswer
    private let report: Report
    private let language: Language

    static func all(of report: Report, in language: Language) -> [AnswerText] {
        report.diagnosis.answers.map { AnswerText(answer: $0, report: report, language: language) }
    }

    var question: String {
        switch answer.question {
        case .clients: language.localized("clients\(hint: "question")")
        case .failover: language.localized("failover\(hint: "question")")
        case .restart: language.localized("restart\(hint: "question")")
        }
    }

    var value: String {
        switch answer.value {
        case .yes: language.localized("yes\(hint: "answer")")
        case .no: language.localized("no\(hint: "answer")")
        case .notKnown: language.localized("not known")
        case .notApplicable: language.localized("n/a")
        }
    }

    /// Apart from a "no" and a path, each reason fits the rest of a line of 80 columns.
    var reason: String { reason(naming: answer.cause?.rule.id) }

    /// The reason below the problems of a report, which does not repeat the rule of the only problem.
    var reasonAfterProblems: String {
        let rules = report.diagnosis.problems.filter { $0.severity >= .warning }.map(\.rule.id)
        let isOnlyProblem = rules == [answer.cause?.rule.id]
        return isOnlyProblem ? reason(naming: nil) : reason
    }

    private func reason(naming ruleID: String?) -> String {
        switch answer.ground {
        case .checked(let count):
            evidence(count: count)
        case .obstacle(let obstacle, let setting):
            text(of: obstacle) + reference(to: [setting, ruleID])
        case .gap(let gap, let node, let setting, let value):
            text(of: gap, at: report.labels[node], setting: setting ?? "", value: value ?? "")
        case .line(let doubt, let place, let setting):
            doubt.text(at: place, setting: setting, in: language)
        case .finding where answer.value == .no:
            (answer.finding?.rule.title ?? "") + reference(to: [ruleID])
        case .finding:
            language.localized("first resolve \(answer.cause?.rule.id ?? "")")
        case .loneServer:
            language.localized("the server has no replica")
        }
    }

    private var cluster: ClusterSummary { report.diagnosis.cluster }

    private func reference(to names: [String?]) -> String {
        let names = names.compactMap(\.self)
        return names.isEmpty ? "" : language.localized(" (\(language.list(names)))")
    }

    private func evidence(count: Int) -> String {
        switch answer.question {
        case .clients where cluster.topology == .cluster:
            language.localized("this host reaches \(count) of \(count, "master") by the slot map")
        case .clients where cluster.sentinels > 0:
            language.localized("this host reaches the \(count, "master") that Sentinel names")
        case .clients:
            language.localized("this host reaches \(count) of \(count, "master")")
        case .failover where cluster.topology == .cluster || cluster.sentinels > 0:
            language.localized("a synced replica would take over \(count) of \(count, "master")")
        case .failover:
            language.localized("a synced replica could be promoted manually")
        case .restart:
            language.localized("\(count) of \(count, "server") would come back without losing keys")
        }
    }

    private func text(of obstacle: OutlookObstacle) -> String {
        let server =
            answer.question == .failover
            ? language.localized("a promoted replica") : language.localized("a restarted server")
        return switch obstacle {
        case .notServed: language.localized("some keys can't be read or written")
        case .masterDown: language.localized("a master is down, and has not been replaced")
        case .noReplica: language.localized("a master has no replica")
        case .noVotes: language.localized("an election would not get enough votes")
        case .hiddenReplica: language.localized("the Sentinels don't see every replica")
        case .noCandidate: language.localized("no synced replica can be promoted")
        case .sentinelRefused: language.localized("a replica would reject the commands of the Sentinels")
        case .noRoute where answer.question == .clients:
            language.localized("a master can't be reached from this host at the address that clients get")
        case .noRoute: language.localized("a promoted replica could not be reached from this host")
        case .dataNotLoaded: language.localized("a restarted master would not load its keys")
        case .sharedFile: language.localized("a master could load the data file of another server")
        case .cannotStart: language.localized("a server would not start")
        case .addressChanges: language.localized("a restarted server would not listen at its present address")
        case .roleChanges: language.localized("a restarted server would lose its role")
        case .lockedOut: language.localized("\(server) would refuse an ACL user or a password")
        case .protectedMode: language.localized("\(server) would refuse other hosts")
        case .rejectsWrites: language.localized("\(server) would reject writes")
        case .evictsKeys: language.localized("\(server) would evict keys")
        case .tooManyClients: language.localized("\(server) would not accept all clients")
        case .linkRefused: language.localized("a node would fail to log in to another")
        case .cannotSync: language.localized("a replica could not sync")
        case .noConnection: language.localized("one server could not connect to another")
        case .noPersistence: language.localized("a master without persistence would lose keys")
        }
    }

    private func text(of gap: OutlookGap, at node: String, setting: String, value: String) -> String {
        switch gap {
        case .translated: language.localized("scan from a client's host, without --map or containers")
        case .container: language.localized("depends on volumes (scan the compose file or manifest)")
        case .unexamined: language.localized("\(node) could not be examined")
        case .sentinelsUnexamined: language.localized("the Sentinels were not examined (add one as a target)")
        case .noMaster: language.localized("no master was found")
        case .settingsDenied: language.localized("the settings were not read (needs CONFIG GET)")
        case .usersDenied: language.localized("the users were not read (needs ACL LIST)")
        case .slotMapDenied: language.localized("the slot map was not read (needs CLUSTER SLOTS)")
        case .filesUnread: language.localized("the config files were not read") + optionForFiles
        case .filesDenied: language.localized("some files of the servers could not be tested") + optionForPermissions
        case .clientsFail: language.localized("clients on this host can't reach a master even now")
        case .dependsOnClient: language.localized("only some client libraries can use the announced address")
        case .notInSync: language.localized("\(node) is not in sync")
        case .undiscovered: language.localized("the Sentinels have not found every replica yet")
        case .votesUnknown: language.localized("some Sentinels may be unable to vote or to lead")
        case .unverifiedLine: StartupDoubt.unknownEffect.text(at: value, setting: nil, in: language)
        case .binaryReplaced: language.localized("the binary of \(node) has changed since its start")
        case .commandLine where setting.isEmpty:
            language.localized("compare the start options of \(node) with its settings")
        case .commandLine: language.localized("check the start options of \(node) for \(setting)")
        case .relativeDirectory: language.localized("put an absolute dir into the file of \(node)")
        case .renamedCommand: language.localized("check who needs \(value), which the file of \(node) renames")
        case .untestedSetting: language.localized("\(setting) would differ on \(node)")
        case .differentUser: language.localized("check the rules of the ACL user \"\(value)\" on \(node)")
        case .credentialsUnknown: language.localized("the passwords that \(node) would use are unknown")
        case .connectionUntested: language.localized("new connections from \(node) were not tested") + optionForShell
        case .newerFormat: language.localized("the RDB version of \(node) may be newer than this rcdoctor")
        }
    }

    private var optionForFiles: String {
        let option = report.connection.optionForMoreFiles
        return option.map { language.localized(" (add \($0))") } ?? ""
    }

    private var optionForShell: String { report.connection.hasRemoteShell ? "" : optionForFiles }

    private var optionForPermissions: String {
        report.connection.hasRemoteShell ? optionForFiles : language.localized(" (needs root)")
    }
}

import Examination
import Facts

/// What `rcdoctor` prints without any argument: where to begin, or where the user left off.
enum FrontPage {
    static var text: String {
        var text = "rcdoctor diagnoses and repairs Redis and Valkey clusters.\n\n"
        // If the last scan is unreadable, show the introduction instead of an error.
        if let last = try? ScanStore.newest(where: { $0.isLive || $0.isFileScan && !$0.title.targets.contains("-") }) {
            text += """
                Last scan: \(last.summary)

                  rcdoctor fix                     show the repair plan (dry run)
                  rcdoctor scan \(last.title.targets.map(Shell.path).joined(separator: " "))
                  rcdoctor diff                    compare the last two scans

                """
        } else {
            text += """
                  rcdoctor scan 10.0.0.11:7000     examine a cluster through any of its nodes
                  rcdoctor scan ./redis-cluster    examine config files and their nodes
                  rcdoctor lab up                  start a local practice cluster

                """
        }
        return text + "\nrcdoctor --help lists all commands.\n"
    }
}

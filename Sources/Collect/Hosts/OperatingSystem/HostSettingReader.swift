import Facts
import Platform
import Samples

/// Lists the host settings that can break a server and are normally the same on all hosts.
///
/// A rule compares the settings on a failing node's host with those on the others. To cover another setting, add a line
/// to `f_host_settings` or `f_process_settings` in `queries.sh`.
struct HostSettingReader {
    let files: FileTree

    func facts(of nodes: [NodeSample], processes: [HostProcessFact]) -> [HostSettingFact] {
        let ofHost = files.output(of: "f_host_settings") ?? ""
        return nodes.flatMap { node in
            let process = processes.first { $0.node == node.name }
            let ofProcess = process.flatMap { files.output(of: "f_process_settings", arguments: ["\($0.pid)"]) } ?? ""
            return (ofHost + "\n" + ofProcess).split(separator: "\n").prefix(500).compactMap {
                line -> HostSettingFact? in
                let fields = line.split { $0.isWhitespace || $0 == "\\" }
                guard fields.count > 1 else { return nil }
                let text = fields.dropFirst().joined(separator: " ")
                return HostSettingFact(node: node.name, kind: String(fields[0]), text: String(text.prefix(200)))
            }
        }
    }

}

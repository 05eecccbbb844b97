package import ClusterModel

/// Why something could not be done with the lab.
package enum LabError: Error, Sendable {
    case noLab(directory: String)
    case notALab(path: String)
    case unreadableRecord(path: String, detail: String)
    case otherPorts(running: String, asked: String)
    case otherKind(running: LabKind, asked: LabKind)
    case badPorts(String)
    case noServer
    case notExecutable(path: String)
    case portInUse(port: Int, holder: String?)
    case file(path: String, detail: String)
    case didNotStart(port: Int, log: String, said: String)
    case didNotEnd(pid: Int32)
    case noAnswer(node: Endpoint, detail: String)
    case refused(node: Endpoint, command: String, reply: String)
    case unknownFault(String, known: [String])
    case noCandidate(fault: String, missing: String)
    case noEffect(fault: String, expected: String)
    case hosts(String)
}

extension LabError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .noLab(let directory):
            "no lab in \(directory); start one with: rcdoctor lab up"
        case .notALab(let path):
            "\(path) exists and was not created by rcdoctor lab; choose another directory with --dir"
        case .unreadableRecord(let path, let detail):
            "\(path) can't be read (\(detail)); stop its servers manually, then remove the directory"
        case .otherPorts(let running, let asked):
            "this lab uses ports \(running), not \(asked); stop it first: rcdoctor lab down"
        case .otherKind(let running, let asked):
            "the type of this lab is \(running.rawValue), not \(asked.rawValue); stop it first: rcdoctor lab down"
        case .badPorts(let text):
            "--ports needs six ports between 1 and 55535, but got '\(text)'. Use a list, or a range such as 9001-9006."
        case .noServer:
            """
            neither redis-server nor valkey-server was found; install one (apt-get install redis-server) or \
            specify --server PATH
            """
        case .notExecutable(let path):
            "\(path) is not an executable; specify the path of redis-server or valkey-server with --server"
        case .portInUse(let port, let holder):
            "port \(port) is in use by \(holder ?? "another process"); stop it or choose other ports with --ports"
        case .file(let path, let detail):
            "\(path): \(detail)"
        case .didNotStart(let port, let log, let said):
            "the server on port \(port) did not start: \(said.isEmpty ? "no output" : said); its log is \(log)"
        case .didNotEnd(let pid):
            "server \(pid) is still running after SIGKILL; inspect it with: ps -p \(pid) -o stat,wchan,cmd"
        case .noAnswer(let node, let detail):
            "\(node) does not respond (\(detail)); see: rcdoctor lab status"
        case .refused(let node, let command, let reply):
            "\(node) rejected \(command): \(reply)"
        case .unknownFault(let name, _):
            "there is no fault '\(name)'"
        case .noCandidate(let fault, let missing):
            """
            \(fault) needs \(missing), which the lab currently lacks; recreate the lab: \
            rcdoctor lab down, rcdoctor lab up
            """
        case .noEffect(let fault, let expected):
            "\(fault) was injected, but this state was not reached in 10 s: \(expected); see: rcdoctor lab status"
        case .hosts(let detail): detail
        }
    }
}

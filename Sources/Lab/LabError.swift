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
}

extension LabError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .noLab(let directory):
            "there is no lab in \(directory). Start one with: rcdoctor lab up"
        case .notALab(let path):
            "\(path) exists and was not created by rcdoctor lab. Choose another directory with --dir"
        case .unreadableRecord(let path, let detail):
            "\(path) can't be read (\(detail)). Stop the lab's servers manually, then remove the directory"
        case .otherPorts(let running, let asked):
            "this lab uses ports \(running), not \(asked). Stop the lab first: rcdoctor lab down"
        case .otherKind(let running, let asked):
            "the type of this lab is \(running.rawValue), not \(asked.rawValue). Stop the lab first: rcdoctor lab down"
        case .badPorts(let text):
            "--ports needs six ports between 1 and 55535, but got '\(text)'. Use a list, or a range such as 9001-9006."
        case .noServer:
            """
            neither redis-server nor valkey-server was found. Install one (apt-get install redis-server) or \
            specify --server PATH
            """
        case .notExecutable(let path):
            "\(path) is not an executable. Specify the path of redis-server or valkey-server with --server"
        case .portInUse(let port, let holder):
            "port \(port) is in use by \(holder ?? "another process"). Stop that process, or choose other ports with --ports"
        case .file(let path, let detail):
            "\(path): \(detail)"
        case .didNotStart(let port, let log, let said):
            "the server on port \(port) did not start: \(said.isEmpty ? "no output" : said). Its log is \(log)"
        case .didNotEnd(let pid):
            "server \(pid) is still running after SIGKILL. Inspect it with: ps -p \(pid) -o stat,wchan,cmd"
        case .noAnswer(let node, let detail):
            "\(node) does not respond (\(detail)). Run rcdoctor lab status"
        case .refused(let node, let command, let reply):
            "\(node) rejected \(command): \(reply)"
        case .unknownFault(let name, _):
            "there is no fault '\(name)'"
        case .noCandidate(let fault, let missing):
            """
            \(fault) needs \(missing), which the lab currently lacks. Recreate the lab: \
            rcdoctor lab down, rcdoctor lab up
            """
        case .noEffect(let fault, let expected):
            "\(fault) was injected, but this state was not reached in 10 s: \(expected). Run rcdoctor lab status"
        }
    }
}

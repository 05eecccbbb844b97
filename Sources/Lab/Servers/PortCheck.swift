/// Checks whether a local port is free, and which process uses it if not.
package enum PortCheck {
    /// Throws for the first client or bus port that is taken.
    static func requireFree(_ ports: [Int]) throws(LabError) {
        for port in ports + ports.map({ $0 + LabPorts.busOffset }) where !isFree(port) {
            throw LabError.portInUse(port: port, holder: PortUser.find(port))
        }
    }

    /// Tries what the server will do: bind and listen on loopback.
    package static func isFree(_ port: Int, at host: String = PlainSocket.loopback) -> Bool {
        let socket = PlainSocket.listen(port, at: host, backlog: 1)
        socket?.close()
        return socket != nil
    }
}

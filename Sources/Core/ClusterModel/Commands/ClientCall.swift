/// A server command in a line of shell: the arguments of `redis-cli`, or the bare command.
package struct ClientCall {
    /// The target node; nil if the address is missing or a placeholder, or if the call goes to every node.
    package private(set) var node: Endpoint?
    package let command: [String]

    /// The calls in a line, those in loops and pipes included; of `redis-cli --cluster` only `call`.
    package static func all(in argv: [String]) -> [ClientCall] {
        if argv.first == argv.first?.uppercased(), ServerCommand.find(argv) != nil {
            return [ClientCall(command: argv)]
        }
        return argv.indices.filter { ["redis-cli", "valkey-cli"].contains(argv[$0]) }.compactMap { start in
            var arguments = argv[(start + 1)...].prefix { !["&&", "||", "|"].contains($0) }
            if let end = arguments.firstIndex(where: { $0.hasSuffix(";") }) {
                arguments = arguments[..<end] + [String(arguments[end].dropLast())]
            }
            return ClientCall(arguments: arguments)
        }
    }

    private init(command: [String]) { self.command = command }

    private init?(arguments: ArraySlice<String>) {
        var rest = arguments
        var values: [String: String] = [:]
        while let option = rest.first, option.hasPrefix("-") {
            rest.removeFirst()
            if ["-u", "-h", "-p", "-a", "-n", "--user", "--cluster"].contains(option) {
                values[option] = rest.popFirst()
            }
        }
        guard values["--cluster"] == nil || values["--cluster"] == "call" else { return nil }
        command = Array(rest.dropFirst(values["--cluster"] == nil ? 0 : 1))
        let address =
            values["-u"]?.split(separator: "/").last.map(String.init) ?? "\(values["-h"] ?? ""):\(values["-p"] ?? "")"
        // Placeholders are in capitals.
        if address.first != ":", address.contains(":"), !address.contains(where: \.isUppercase) {
            node = Endpoint(address)
        }
    }
}

extension FileTree {
    /// The host's IPv4 addresses from /proc/net/fib_trie; empty if that can't be read.
    package var ownAddresses: Set<Substring> { localAddresses(in: "/proc/net/fib_trie") }

    /// The IPv4 addresses in the network namespace of a process; empty if they can't be read.
    package func addresses(of pid: Int) -> Set<Substring> { localAddresses(in: "/proc/\(pid)/net/fib_trie") }

    private func localAddresses(in trie: String) -> Set<Substring> {
        // `|-- 10.0.0.2` and below it `/32 host LOCAL`.
        var own: Set<Substring> = []
        var address: Substring = ""
        for line in (text(trie) ?? "").split(separator: "\n") {
            let fields = line.split(separator: " ")
            if fields.first == "|--", fields.count > 1 { address = fields[1] }
            if fields.last == "LOCAL" { own.insert(address) }
        }
        return own
    }
}

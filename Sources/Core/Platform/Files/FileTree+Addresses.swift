extension FileTree {
    /// The host's IPv4 addresses from /proc/net/fib_trie; empty if that can't be read.
    package var ownAddresses: Set<Substring> {
        // `|-- 10.0.0.2` and below it `/32 host LOCAL`.
        var own: Set<Substring> = []
        var address: Substring = ""
        for line in (text("/proc/net/fib_trie") ?? "").split(separator: "\n") {
            let fields = line.split(separator: " ")
            if fields.first == "|--", fields.count > 1 { address = fields[1] }
            if fields.last == "LOCAL" { own.insert(address) }
        }
        return own
    }
}

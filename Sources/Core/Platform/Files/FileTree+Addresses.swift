extension FileTree {
    /// The machine's IPv4 addresses from /proc/net/fib_trie; empty if that can't be read.
    package var ownAddresses: Set<Substring> {
        // `|-- 10.0.0.2` and below it `/32 host LOCAL`.
        var own: Set<Substring> = []
        var address: Substring = ""
        for line in (text("/proc/net/fib_trie") ?? "").split(separator: "\n") {
            let words = line.split(separator: " ")
            if words.first == "|--", words.count > 1 { address = words[1] }
            if words.last == "LOCAL" { own.insert(address) }
        }
        return own
    }
}

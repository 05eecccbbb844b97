import ClusterModel
import Foundation
import Lab
import RESP

extension LabWork {
    func run() {
        let threads = (0..<connections).map { number in
            Thread { self.client(number) }
        }
        for thread in threads { thread.start() }
        while true { sleep(60) }
    }

    /// Runs one client, which reconnects when its connection closes.
    private func client(_ number: Int) {
        var counter = number * 1_000_000_000
        while true {
            guard let socket = PlainSocket.connect(port, at: host) else {
                usleep(200_000)
                continue
            }
            converse(socket, counter: &counter)
            socket.close()
            if !reconnects { usleep(100_000) }
        }
    }

    private func converse(_ socket: PlainSocket, counter: inout Int) {
        if authenticates {
            var login: [UInt8] = []
            RESPEncoder.append(RESPCommand("AUTH", .text(LabPassword.usual.reveal())), to: &login)
            guard socket.send(login), drain(socket) else { return }
        }
        repeat {
            guard socket.send(batch(&counter)) else { return }
            if reads {
                guard drain(socket) else { return }
            }
            guard let every else {
                // Stay connected, and read replies only if `reads` is set.
                while !reads || socket.receive() != nil { if !reads { sleep(60) } }
                return
            }
            usleep(UInt32(every * 1_000_000))
        } while !reconnects
    }

    /// Reads until nothing more comes for a moment: a load generator need not count replies.
    private func drain(_ socket: PlainSocket) -> Bool {
        var timeout: Int32 = 500
        while true {
            guard let bytes = socket.receive(within: timeout) else { return false }
            if bytes.isEmpty { return true }
            timeout = 2
        }
    }

    private func batch(_ counter: inout Int) -> [UInt8] {
        var bytes: [UInt8] = []
        for _ in 0..<rounds {
            counter += 1
            for arguments in commands {
                let filled = arguments.map { Self.fill($0, counter: counter) }
                RESPEncoder.append(
                    RESPCommand(filled[0], arguments: filled.dropFirst().map { .text($0) }),
                    to: &bytes
                )
            }
        }
        return bytes
    }

    static func fill(_ word: String, counter: Int) -> String {
        guard word.contains("{") else { return word }
        if word.hasPrefix("{x"), word.hasSuffix("}"), let length = Int(word.dropFirst(2).dropLast()) {
            return String(repeating: "x", count: length)
        }
        return word.replacing("{n}", with: "\(counter)")
    }
}

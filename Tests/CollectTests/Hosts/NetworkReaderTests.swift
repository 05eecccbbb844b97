import Testing

@testable import Hosts

@Suite struct NetworkReaderTests {
    @Test(
        "a shaper counts if packets wait in it or many were dropped",
        arguments: [(0, 0, false), (0, 9, true), (50, 0, true)]
    )
    func shaper(dropped: Int, waiting: Int, isLimiting: Bool) {
        let queues = """
            qdisc noqueue 0: dev lo root refcnt 2
             Sent 0 bytes 0 pkt (dropped 0, overlimits 0 requeues 0)
             backlog 0b 0p requeues 0
            qdisc tbf 8001: dev eth0 root refcnt 3 rate 1Mbit burst 4Kb lat 400ms
             Sent 1514000 bytes 1000 pkt (dropped \(dropped), overlimits 70 requeues 0)
             backlog \(waiting * 1514)b \(waiting)p requeues 0
            """
        #expect((NetworkReader.shaper(of: "eth0", in: queues)?.contains("rate 1Mbit") == true) == isLimiting)
        #expect(NetworkReader.shaper(of: "lo", in: queues) == nil)
    }
}

import RESP
import ServerConnection

extension ServerConnection {
    /// Reads one page of SCAN and advances the cursor; nil if the server refuses or does not respond.
    func scan(_ cursor: inout String, type: String? = nil, count: Int = 1000, until deadline: ContinuousClock.Instant)
        async -> [[UInt8]]?
    {
        let filter: [RESPCommand.Argument] = type.map { ["TYPE", .text($0)] } ?? []
        let command = RESPCommand("SCAN", arguments: [.text(cursor), "COUNT", .number(count)] + filter)
        guard let page = try? await send([command], deadline: deadline).first?.array, page.count == 2,
            let next = page[0].string
        else { return nil }
        cursor = next
        return page[1].array?.compactMap(\.bytes)
    }
}

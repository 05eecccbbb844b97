import Foundation
import RepairPlanning
import Testing

@testable import Deployment

@Suite struct ConfigEntryTests {
    @Test(
        "plans and journals store an entry as one string",
        arguments: [
            (ConfigEntry.setting("maxmemory"), "maxmemory"), (.user("app"), "user app"),
            (.user("app", aspect: "password"), "user app password"),
        ]
    )
    func encoding(entry: ConfigEntry, text: String) throws {
        let json = try JSONEncoder().encode(text)
        #expect(try JSONEncoder().encode(entry) == json)
        #expect(try JSONDecoder().decode(ConfigEntry.self, from: json) == entry)
    }
}

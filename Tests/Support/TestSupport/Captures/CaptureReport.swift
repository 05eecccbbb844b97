import Foundation

/// The object `capture` in the JSON report of `rcdoctor pcap`.
package struct CaptureReport: Decodable {
    package struct Key: Decodable {
        package let key: String
        package let slot: Int
        package let reads: Int
    }
    package struct Event: Decodable {
        package let kind: String
        package let node: String
        package let frame: Int
        package let filter: String
    }
    package struct Election: Decodable {
        package let node: String
        package let epoch: Int
        package let votes: Int
        package let outcome: String
    }
    package struct Peer: Decodable { package let filter: String }

    package let keys: [Key]
    package let events: [Event]
    package let elections: [Election]
    package let peers: [Peer]

    package init(json: String) throws {
        struct Report: Decodable { let capture: CaptureReport }
        self = try JSONDecoder().decode(Report.self, from: Data(json.utf8)).capture
    }
}

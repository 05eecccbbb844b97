import ClusterModel
import Facts
package import GRDB
package import Samples

extension Deployment {
    /// Reads a deployment from a store in which the tables about members, links and credentials are already derived.
    ///
    /// - Parameter samples: the replies behind the facts; empty for files, captures and most snapshots.
    /// - Throws: a database error if the facts can't be read.
    package init(_ db: Database, samples: [NodeSample], copies: Copies, authentication: AuthenticationModel) throws {
        self.init(copies: copies)
        self.authentication = authentication
        var listed = try Server.allWithReplies(in: db, samples: samples)
        electorate = Electorate(listed)
        let elections = try TakeoverFact.simulated(in: db, by: electorate)
        takeovers = Dictionary(grouping: elections, by: \.master)
        let eligibility = Dictionary(elections.map { ($0.replica, $0.eligible) }) { first, _ in first }
        let missing = Dictionary(grouping: try db.rows("SELECT node, command FROM missing_command")) {
            $0.nodeName("node")
        }
        for index in listed.indices {
            let name = listed[index].name
            if listed[index].connection != nil { listed[index].isEligible = eligibility[name] }
            listed[index].credentials = authentication.credentials(of: name, in: .running)
            listed[index].missingCommands = Set(missing[name, default: []].map { $0["command"] })
        }
        // Files alone don't show how clients are served.
        let origins = try db.strings("SELECT DISTINCT origin FROM node WHERE origin IS NOT NULL")
        if !origins.contains("predicted") { impact = ClientImpact(nodes: listed) }
        isPredictable = !listed.isEmpty && !origins.contains("predicted") && !origins.contains("pasted")
        add(listed, samples: samples)
        guard isPredictable else { return }
        listings = try ReplicaListings(db)
        network = try NetworkEvidence(db)
        startup = try StartupEvidence(db)
        for name in Set(listed.map(\.name)).sorted() {
            guard let server = known(name), server.role == .replica else { continue }
            replicaNames[NodeName(server.master ?? ""), default: []].append(name)
        }
        for link in authentication.links {
            connections[link.origin, default: []].append(link)
            connections[link.target, default: []].append(link)
        }
    }

    /// Reads a deployment from a store whose tables are all derived.
    package init(_ db: Database, samples: [NodeSample] = []) throws {
        try self.init(
            db,
            samples: samples,
            copies: Copies(db, samples: samples),
            authentication: AuthenticationModel(db)
        )
    }

    /// Adds what only the gate and the planners ask for, and what a scan without findings therefore need not read.
    package mutating func prepareForPlanning(_ db: Database, sample: LiveSample) throws {
        scan = try ScanRecord(db, sample: sample)
        hosts = try HostInventory(db)
        files = try ConfigEdits(db)
        for (node, counts) in Dictionary(grouping: sample.slotKeys, by: \.node) {
            self[node]?.counts = Dictionary(counts.map { ($0.slot, $0.keys) }) { _, last in last }
        }
        for census in sample.censuses { self[census.node]?.hiddenKeys = census.hiddenKeys ?? 0 }
    }
}

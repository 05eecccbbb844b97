import ArgumentParser
import ClusterModel
import Examination
import Localization
import RepairExecution
import RepairPlanning
import RuleFormat
import RuleLoading

struct RebalanceCommand: MaintenanceCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Add or remove nodes, and even out the slots or the memory.",
        discussion: """
              rcdoctor rebalance 10.0.0.11:7000 --by memory            dry run
              rcdoctor rebalance 10.0.0.11:7000 --add db4:7000,db5:7000 --apply
              rcdoctor rebalance 10.0.0.11:7000 --remove db4,db5 --apply

            Added servers must be running, empty and in cluster mode. They form shards with
            as many replicas as the other masters have, and the rest become replicas.
            Removed nodes hand over their slots, and are then reset. Clients keep working.
            After an interruption, repeat the command, or use rcdoctor fix --resume.

            \(exitStatusHelp)
            """
    )
    static let operandNames: [String] = []

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(title: "Hosts") var hostFlags: HostFlags
    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags
    @OptionGroup var options: MaintenanceFlags

    @Option(help: ArgumentHelp("Add these servers (addresses or pods).", valueName: "node,…"))
    var add: [String] = []

    @Option(help: ArgumentHelp("Remove these nodes (addresses, IDs, hosts or pods).", valueName: "node,…"))
    var remove: [String] = []

    @Option(help: ArgumentHelp("What the masters get equal shares of; the default is slots.", valueName: "measure"))
    var by: RebalanceRequest.Measure?

    @Option(help: ArgumentHelp("With --add: the number of replicas that each master should have.", valueName: "number"))
    var replicas: UInt8?

    @Argument(help: ArgumentHelp("A node, or the name of a cluster.", valueName: "target"))
    var arguments: [String] = []

    func validate(operands: [String]) throws {
        if replicas != nil, add.isEmpty { throw CommandError(.usage, "--replicas needs --add") }
        _ = try NodeSelection.names(in: remove)
        if let port = try NodeSelection.names(in: add).first(where: { Int($0) != nil }) {
            throw CommandError(.usage, "--add needs HOST:PORT instead of \(port)")
        }
        // In a list with spaces, all names but the first would be taken for targets.
        if arguments.count > 1, !(add + remove).isEmpty {
            let usage = "rcdoctor rebalance HOST:PORT --add NODE,... --remove NODE,..."
            throw CommandError(.usage, localized: "there are too many arguments. Separate names with commas: \(usage)")
        }
    }

    func prepare(_ scanner: inout ExaminationRun) {
        // `validate(operands:)` has reported an invalid name.
        let names = (try? NodeSelection.names(in: add + remove)) ?? []
        scanner.prepareForRebalance(by: by, of: names.compactMap { Endpoint($0) })
    }

    func maintenance(for operands: [String], in examination: Examination) async throws -> Maintenance {
        .rebalance(
            RebalanceRequest(
                added: add.isEmpty ? nil : try await NodeSelection(adding: add, in: examination),
                removed: remove.isEmpty ? nil : try await NodeSelection(arguments: remove, in: examination),
                measure: by,
                replicas: replicas.map(Int.init)
            )
        )
    }
}

extension RebalanceRequest.Measure: ExpressibleByArgument {}

extension ExaminationRun {
    /// Makes the examinations include the sizes of the slots, and nodes that are not members yet or any more.
    mutating func prepareForRebalance(by measure: RebalanceRequest.Measure?, of nodes: [Endpoint] = []) {
        census = SlotCensus(isThorough: measure == .memory)
        knownMembers.formUnion(nodes)
    }

    /// Makes the examinations include what the plan of a request needs, if that is a rebalance.
    mutating func prepare(for request: RepairRequest) {
        if case .rebalance(let rebalance) = request.maintenance {
            prepareForRebalance(by: rebalance.measure, of: rebalance.namedNodes.compactMap(\.endpoint))
        } else if book.rules.contains(where: { $0.id == request.selection?.rule && $0.mayRebalance }) {
            prepareForRebalance(by: .slots)
        }
    }
}

extension NodeSelection {
    /// Takes an address as it is, so that the plan can say what is wrong with a server that does not respond.
    fileprivate init(adding arguments: [String], in examination: Examination) async throws {
        let names = try Self.names(in: arguments)
        let addresses = names.compactMap { Endpoint($0) }
        self =
            addresses.count == names.count
            ? NodeSelection(nodes: addresses.map(NodeName.init).withoutDuplicates.sorted())
            : try await NodeSelection(arguments: arguments, in: examination)
    }
}

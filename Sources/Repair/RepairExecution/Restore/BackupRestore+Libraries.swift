import ClusterModel
import RESP

extension BackupRestore {
    func compareLibraries(adding plan: inout RestorePlan) async throws {
        for target in targets where !source.libraries.isEmpty {
            let present = try await libraries(at: target)
            var names: Set<String> = []
            for code in source.libraries {
                let name = Self.name(ofLibrary: code)
                // The shards of a backup may have had different versions of a library.
                let isFirst = names.insert(name).inserted
                if present[name] == code {
                    plan.libraries.equal += 1
                    continue
                }
                if present[name] == nil, isFirst {
                    plan.libraries.missing += 1
                } else {
                    plan.libraries.different += 1
                    plan.differingNodes.insert(target.name)
                    guard conflict == .replace, isFirst else { continue }
                }
                plan.librariesToLoad.append(RestorePlan.Library(node: target.name, code: code, present: present[name]))
            }
        }
    }

    /// Loads the libraries that are unchanged since the comparison.
    func loadLibraries(of plan: RestorePlan, counting progress: RestoreProgress) async throws {
        for target in targets {
            let wanted = plan.librariesToLoad.filter { $0.node == target.name }
            guard !wanted.isEmpty else { continue }
            let present = try await libraries(at: target)
            for library in wanted {
                guard present[Self.name(ofLibrary: library.code)] == library.present else {
                    progress.update { $0.skipped += 1 }
                    continue
                }
                let arguments: [RESPCommand.Argument] = library.present == nil ? ["LOAD"] : ["LOAD", "REPLACE"]
                let load = RESPCommand("FUNCTION", arguments: arguments + [.bytes(library.code)])
                _ = try await send([load], to: Place(target: target, database: 0))
                progress.update { $0.libraries += 1 }
            }
        }
    }

    /// The code of each library, by its name.
    private func libraries(at target: RestoreTarget) async throws -> [String: [UInt8]] {
        let place = Place(target: target, database: 0)
        let list = [RESPCommand("FUNCTION", "LIST", "WITHCODE")]
        let replies = try await exchange(list, at: place)
        if replies[0].error?.kind == .unknownCommand { throw RepairError.backup(.noFunctions(target.name)) }
        try requireSuccess(of: list, in: replies, at: place)
        return (replies[0].array ?? []).reduce(into: [:]) { codes, library in
            if let name = library["library_name"]?.string { codes[name] = library["library_code"]?.bytes }
        }
    }

    /// A server splits the first line, `#!lua name=NAME`, like a line of its config file (`functionExtractLibMetaData`).
    private static func name(ofLibrary code: [UInt8]) -> String {
        let line = String(decoding: code.prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
        let argument = ArgumentSplitter.arguments(in: line)?.first { $0.lowercased().hasPrefix("name=") }
        return argument.map { String($0.dropFirst("name=".count)) } ?? line
    }
}

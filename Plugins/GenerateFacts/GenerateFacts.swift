import Foundation
import PackagePlugin

/// Generates the initializer and the table of each fact from its declaration; see `FactGenerator`.
@main
struct GenerateFacts: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        guard let module = target.sourceModule else { return [] }
        let facts = module.sourceFiles(withSuffix: "Fact.swift").map(\.url)
        let output = context.pluginWorkDirectoryURL.appending(path: "FactTables.swift")
        return [
            .buildCommand(
                displayName: "Generating the tables of facts",
                executable: try context.tool(named: "FactGenerator").url,
                arguments: [output.path] + facts.map(\.path),
                inputFiles: facts,
                outputFiles: [output]
            )
        ]
    }
}

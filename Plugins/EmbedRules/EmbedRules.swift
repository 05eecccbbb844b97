import Foundation
import PackagePlugin

/// Compiles every `rules/<area>/<name>.yaml` into archives, so that no YAML is read at start-up.
///
/// `RuleEmbedder` is a dependency of `RuleLoading`, not of this plugin. SwiftPM would compile a tool of the plugin, and
/// with it Yams and `RuleFormat`, two more times, and start nothing else until the first of these builds has ended.
@main
struct EmbedRules: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let rules = context.package.directoryURL.appending(path: "rules")
        let output = context.pluginWorkDirectoryURL.appending(path: "StockRules+Generated.swift")
        // Only the location of a tool tells a plugin where executables are built.
        let products = try context.tool(named: "FileEmbedder").url.deletingLastPathComponent()
        let embedder = products.appending(path: "RuleEmbedder")
        return [
            .buildCommand(
                displayName: "Compiling the stock rules",
                executable: embedder,
                arguments: [rules.path, output.path],
                inputFiles: try [embedder] + ruleFiles(below: rules),
                outputFiles: [output]
            )
        ]
    }

    private func ruleFiles(below directory: URL) throws -> [URL] {
        let manager = FileManager.default
        return try manager.subpathsOfDirectory(atPath: directory.path)
            .filter { $0.hasSuffix(".yaml") }
            .sorted()
            .map { directory.appending(path: $0) }
    }
}

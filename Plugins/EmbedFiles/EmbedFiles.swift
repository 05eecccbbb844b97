import Foundation
import PackagePlugin

/// Embeds the text files of a module as constants of `EmbeddedFiles`; see `FileEmbedder`.
///
/// SwiftPM's own `embedInCode` writes an array literal with one element per byte, which is very slow to compile.
@main
struct EmbedFiles: BuildToolPlugin {
    private static let extensions = ["css", "html", "js", "sh", "strings", "svg"]

    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        guard let module = target.sourceModule else { return [] }
        let files = module.sourceFiles.map(\.url).filter { Self.extensions.contains($0.pathExtension) }
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
        return [
            .buildCommand(
                displayName: "Embedding the files of \(target.name)",
                executable: try context.tool(named: "FileEmbedder").url,
                arguments: [output.path] + files.map(\.path),
                inputFiles: files,
                outputFiles: [output]
            )
        ]
    }
}

import TestSupport
import Testing

extension RealClusters {
    @Suite struct GuideTests {
        /// The tutorial has its own test, and the Kubernetes guide needs the kubelet of `make containers`.
        private static func guides() throws -> [String] {
            try ProjectDirectory.files(below: "docs/guides", ending: ".md")
                .filter { !["tutorial.md", "kubernetes.md"].contains($0) }
        }

        @Test("the commands of a guide print what the guide shows", arguments: try guides())
        func guide(name: String) async throws {
            var shell = try DocumentationShell(tolerating: .allNumbers)
            defer { shell.removeDirectories() }
            let commands = try shell.commands(of: "docs/guides/\(name)")
            #expect(commands.contains { !$0.output.isEmpty })
            do {
                for command in commands { try await shell.run(command) }
            } catch {
                Issue.record(error)
            }
            if commands.contains(where: { $0.text.contains("rcdoctor lab up") }) {
                try await shell.run(DocumentedCommand(text: "rcdoctor lab down"))
            }
        }
    }
}

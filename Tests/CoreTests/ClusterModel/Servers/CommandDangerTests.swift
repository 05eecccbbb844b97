import ClusterModel
import Testing

@Suite struct CommandDangerTests {
    @Test(arguments: ["CONFIG GET", "acl|deluser", "config", "acl", "sentinel", "debug|object", "@all", "@write"])
    func dangerous(name: String) { #expect(CommandDanger.isGranted(by: name)) }

    @Test(arguments: ["GET", "del", "info", "cluster|slots", "CLIENT SETNAME", "command", "sentinel|masters", "@hash"])
    func harmless(name: String) { #expect(!CommandDanger.isGranted(by: name)) }
}

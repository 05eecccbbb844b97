import ClusterModel
import Foundation
import Nodes
import RESP
import RepairPlanning
import Samples
import TestSupport
import Testing

@testable import Gate

@Suite struct CommandWordTests {
    private var vault: SecretVault {
        var vault = SecretVault()
        vault["h:1", "requirepass"] = Secret("s3cr3t")
        return vault
    }

    private let argv: [CommandWord] =
        .plain("CONFIG", "SET", "masterauth") + [.secret(node: "h:1", name: "requirepass", shown: "masterauth")]

    @Test("a password is shown by name and sent as it is")
    func secret() throws {
        let command = try #require(argv.command(vault))
        #expect(argv.shown == "CONFIG SET masterauth <masterauth>" && command.description == argv.shown)
        #expect(command.argv.last?.bytes == Array("s3cr3t".utf8) && command.hasSecrets)
    }

    @Test("without its password there is no command, rather than a wrong one")
    func unknown() {
        #expect(argv.command(SecretVault()) == nil && [CommandWord]().command(vault) == nil)
    }

    @Test("empty words and words with spaces are quoted")
    func quoted() {
        #expect([CommandWord].plain("CONFIG", "SET", "save", "").shown == "CONFIG SET save \"\"")
        #expect([CommandWord].plain("CONFIG", "SET", "save", "900 1").shown == "CONFIG SET save \"900 1\"")
    }

    @Test("a word survives the journal, and a password is not in it")
    func codable() throws {
        let data = try JSONEncoder().encode(argv)
        #expect(try JSONDecoder().decode([CommandWord].self, from: data) == argv)
        #expect(!String(decoding: data, as: UTF8.self).contains("s3cr3t"))
    }
}

import Testing

@testable import ConfigFiles

@Suite struct SystemdServiceTests {
    /// The words of the command, with `?` for each unknown part.
    private func command(_ files: String...) -> [String] {
        let place = SourcePlace(file: "redis.service", line: 1)
        let service = SystemdService(files.map { SourceText.lines(PartialText("[Service]\n" + $0), from: place) })
        return service.commandLine.map { $0.text.filled(with: "?") }
    }

    @Test(
        "a command is split and expanded as systemd does it",
        arguments: [
            ("ExecStart=-s 10%% %i.conf", ["s", "10%", "?.conf"]),
            ("ExecStart=@s name a", ["s", "a"]),
            (#"ExecStart=s "" 'a\sb' c\x41"#, ["s", "", "a b", "c?"]),
            ("ExecStart=s \\\n# a comment\n  a", ["s", "a"]),
            ("Environment=\"A=1 2\"\nExecStart=s $A ${A} x$A $$A $B", ["s", "1", "2", "1 2", "x$A", "$A", "?"]),
            ("Environment=A=1\nExecStart=:s $A", ["s", "$A"]),
            ("Environment=A=1\nEnvironmentFile=-/etc/default/redis\nExecStart=s ${A}", ["s", "?"]),
            ("ExecStart=s a\n[X-Notes]\nExecStart=s b", ["s", "a"]),
        ]
    )
    func words(unit: String, expected: [String]) { #expect(command(unit) == expected) }

    @Test("a drop-in replaces the command")
    func dropIn() { #expect(command("ExecStart=s a", "ExecStart=\nExecStart=s b") == ["s", "b"]) }
}

import Foundation
import TestSupport
import Testing

/// Completions in the shells themselves, and the manual page under its checkers.
@Suite(.scheduled) struct ShellTests {
    @Test("bash loads the completions and offers subcommands, options, formats and rules")
    func bash() async throws {
        try await withScript("bash") { directory in
            let script = """
                source '\(directory.file("script"))'
                grep -c 'compopt +o filenames' '\(directory.file("script"))'
                complete -p rcdoctor
                offer() { COMP_WORDS=("$@"); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); COMPREPLY=(); COMP_LINE="$*"
                  COMP_POINT=${#COMP_LINE}; _rcdoctor rcdoctor "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"; echo "${COMPREPLY[@]}"; }
                PATH='\(directory.path)':$PATH
                offer rcdoctor sc
                offer rcdoctor scan --form
                offer rcdoctor scan --format sa
                offer rcdoctor explain slots/slot-unc
                """
            let run = try await ProcessRun.start("bash", arguments: ["-c", script]).end()
            #expect(run.exit == 0 && run.errors == "", "\(run.text)")
            let lines = run.output.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
            // Or `rules` would be completed to a directory of that name.
            #expect(Int(lines.first ?? "") ?? 0 > 0, "\(run.text)")
            #expect(lines.count == 6 && lines[1].contains("-F _rcdoctor rcdoctor"), "\(run.text)")
            #expect(lines.dropFirst(2) == ["scan", "--format", "sarif", "slots/slot-uncovered"], "\(run.text)")
        }
    }

    @Test("zsh loads the completions", .requires(.zsh))
    func zsh() async throws {
        try await withScript("zsh") { directory in
            try FileManager.default.copyItem(atPath: directory.file("script"), toPath: directory.file("_rcdoctor"))
            let script = """
                fpath=('\(directory.path)' $fpath)
                autoload -Uz compinit && compinit -u -d '\(directory.file("dump"))'
                autoload +X _rcdoctor && print ${_comps[rcdoctor]} ${+functions[_rcdoctor]}
                """
            let run = try await ProcessRun.start(Requirement.zsh.path, arguments: ["-f", "-c", script]).end()
            #expect(run.exit == 0 && run.output == "_rcdoctor 1\n" && run.errors == "", "\(run.text)")
        }
    }

    @Test("fish loads the completions and offers subcommands, options and rules", .requires(.fish))
    func fish() async throws {
        try await withScript("fish") { directory in
            let script = """
                set -x PATH '\(directory.path)' $PATH
                source '\(directory.file("script"))'
                complete -C 'rcdoctor sc'; complete -C 'rcdoctor scan --format sa'
                complete -C 'rcdoctor explain slots/slot-unc'
                """
            let run = try await ProcessRun.start(
                Requirement.fish.path,
                arguments: ["--no-config", "-c", script],
                environment: directory.environment
            ).end()
            let offers = run.output.split(separator: "\n").map { $0.prefix { $0 != "\t" } }
            #expect(run.exit == 0 && offers == ["scan", "sarif", "slots/slot-uncovered"], "\(run.text)")
        }
    }

    @Test("the manual page matches the help and passes its linters", .requires(.man, .mandoc))
    func manual() async throws {
        let directory = try TemporaryDirectory("manual")
        defer { directory.remove() }
        let page = try await ProcessRun.start(try BuiltBinary.path(), arguments: ["manual"]).end()
        #expect(page.exit == 0)
        for expectedText in [".TH RCDOCTOR 1", ".SH NAME", "\\-\\-format", "lab break", ".SH \"EXIT STATUS\""] {
            #expect(page.output.contains(expectedText), "\(expectedText)")
        }
        #expect(!page.output.contains("lab helper") && page.output.utf8.allSatisfy { $0 < 0x80 })
        try directory.write(page.output, to: "rcdoctor.1")
        let file = directory.file("rcdoctor.1")
        let lint = try await ProcessRun.start(Requirement.mandoc.path, arguments: ["-Tlint", file]).end()
        #expect(lint.exit == 0 && lint.text == "", "\(lint.text)")
        let man = try await ProcessRun.start(
            "/bin/sh",
            arguments: ["-c", "LC_ALL=C.UTF-8 MANWIDTH=80 man --warnings -E UTF-8 -l -Tutf8 -Z '\(file)' > /dev/null"]
        ).end()
        #expect(man.exit == 0 && man.errors == "", "\(man.errors)")
    }

    /// A directory with the completion script and the rcdoctor binary that the script calls.
    private func withScript(_ shell: String, body: (TemporaryDirectory) async throws -> Void) async throws {
        let directory = try TemporaryDirectory(shell)
        defer { directory.remove() }
        let binary = try BuiltBinary.path()
        let run = try await ProcessRun.start(binary, arguments: ["--generate-completion-script", shell]).end()
        let offers = run.output.split { !($0.isLetter || $0 == "-" || $0 == "/") }
        #expect(
            run.exit == 0 && offers.contains("pcap") && !offers.contains("manual"),
            "hidden commands are not offered"
        )
        try directory.write(run.output, to: "script")
        try FileManager.default.createSymbolicLink(atPath: directory.file("rcdoctor"), withDestinationPath: binary)
        try await body(directory)
    }
}

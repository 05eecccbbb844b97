import HostAccess
import Testing

@Suite struct ShellScriptTests {
    @Test("a script is sent without its comment lines and empty lines, and otherwise unchanged")
    func comments() {
        let script = "# Header\n\nf() {\n    # Why\n    echo \"${1#/}\" $#\n}"
        #expect(ShellScript.withoutComments(script) == "f() {\n    echo \"${1#/}\" $#\n}\n")
    }
}

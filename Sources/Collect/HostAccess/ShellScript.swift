/// Prepares the embedded `.sh` files for a shell on a host or in a container.
package enum ShellScript {
    /// Returns a script without its empty lines and comment lines, which no host needs to receive.
    ///
    /// The script is not parsed, so no quoted text in it may contain such a line. Each line ends with a newline.
    package static func withoutComments(_ script: String) -> String {
        var code = ""
        for line in script.utf8.split(separator: UInt8(ascii: "\n")) {
            let firstByte = line.first { $0 != UInt8(ascii: " ") }
            if firstByte != UInt8(ascii: "#") { code += Substring(line) + "\n" }
        }
        return code
    }
}

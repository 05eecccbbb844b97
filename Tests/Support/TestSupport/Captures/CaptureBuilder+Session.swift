extension CaptureBuilder {
    /// A client's session with six commands, which contain passwords and the key `private:key`.
    package static func sessionWithSecrets() -> CaptureBuilder {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        script.request(in: &capture, bytes: TCPScript.command("AUTH", "hunter2secret"))
        script.reply(in: &capture, text: "+OK\r\n")
        script.request(in: &capture, bytes: TCPScript.command("CONFIG", "SET", "requirepass", "hunter3secret"))
        script.reply(in: &capture, text: "+OK\r\n")
        script.request(
            in: &capture,
            bytes: TCPScript.command("MIGRATE", "10.0.0.9", "7000", "k", "0", "1", "AUTH", "hunter4secret")
        )
        script.reply(in: &capture, text: "-ERR wrong number of arguments, hunter4secret\r\n")
        script.request(in: &capture, text: "AUTH hunter5secret\r\nhunter6secret\r\n")
        script.reply(in: &capture, text: "+OK\r\n-ERR unknown command 'hunter6secret'\r\n")
        script.request(in: &capture, bytes: TCPScript.command("GET", "private:key"))
        script.reply(in: &capture, text: "-MOVED 3999 10.0.0.12:7000\r\n")
        script.close(&capture)
        return capture
    }
}

import RESP

extension [RESPCommand] {
    /// Redacts secret arguments from error replies; servers quote unknown commands with their arguments.
    func withoutSecrets(_ replies: [RESPValue]) -> [RESPValue] {
        guard contains(where: \.hasSecrets) else { return replies }
        let secrets = flatMap(\.argv).filter { $0.secretName != nil && !$0.bytes.isEmpty }
        return replies.map { reply in
            guard let error = reply.error else { return reply }
            var text = error.text
            for secret in secrets {
                text = text.replacing(String(decoding: secret.bytes, as: UTF8.self), with: secret.description)
            }
            return .error(RESPServerError(code: error.code, text: text))
        }
    }

    func withoutSecrets(_ error: ConnectionError) -> ConnectionError {
        let redacted = error.serverError.map { withoutSecrets([.error($0)]) }
        return ConnectionError(
            error.kind,
            address: error.address,
            replies: withoutSecrets(error.replies),
            commandCount: error.commandCount,
            milliseconds: error.milliseconds,
            serverError: redacted?.first?.error,
            usesTLS: error.usesTLS
        )
    }
}

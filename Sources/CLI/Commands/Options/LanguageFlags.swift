import ArgumentParser
import Localization
import Platform
import Reports

/// The language of results, prompts and errors; help and the argument parser's messages are always in English.
struct LanguageFlags: ParsableArguments {
    @Option(help: ArgumentHelp("Output language: en, zh. Default: from the locale.", valueName: "language"))
    var lang: Language?

    var language: Language { lang ?? Language.detect(Environment.variables) }

    /// The style of the command's result.
    func style(color: ReportFlags.Color = .auto) -> TerminalStyle {
        var style = TerminalStyle.detect(Output.streams.result)
        style.language = language
        if color != .auto { style.color = color == .always }
        return style
    }
}

extension Language: ExpressibleByArgument {
    package init?(argument: String) { self.init(tag: argument) }

    /// Reads `--lang` from an unparsed command line, falling back to the locale.
    init(arguments: [String]) {
        let options = arguments.prefix { $0 != "--" }.flatMap { argument in
            argument.hasPrefix("--lang=") ? ["--lang", String(argument.dropFirst("--lang=".count))] : [argument]
        }
        let tag = zip(options, options.dropFirst()).filter { $0.0 == "--lang" }.last?.1
        self = tag.flatMap(Language.init(tag:)) ?? .detect(Environment.variables)
    }
}

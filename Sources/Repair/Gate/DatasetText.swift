import ClusterModel
import Deployment
import Facts
package import Localization
import Platform
import Rules

extension Effects.Overwrite {
    /// Which dataset may be lost, and what is known about its differences from the one that replaces it.
    func explanation(in language: Language) -> String {
        let name = copy.node
        if source.node == name { return language.localized("\(name) would start empty and overwrite its data file.") }
        let sourceName =
            source.node == NodeName(standIn: .newMaster) ? language.localized("its new master") : source.node.text
        let own = copy.summary(language, isBrief: containment == .superseded)
        let new = source.summary(language, isBrief: containment == .superseded)
        let differences = source.comparison(with: copy)?.sentences(in: language) ?? []
        if isDeferred {
            let lead = language.localized(
                "rcdoctor can't prove that \(sourceName) has all the data of \(name) (\(own))."
            )
            let effect = language.localized("\(name) keeps its data while it stays stopped.")
            return language.sentences([lead] + differences + [effect])
        }
        let lead = language.localized(
            "The data on \(name) (\(own)) may be overwritten by a sync from \(sourceName) (\(new))."
        )
        let unsaved = copy.place == .unknown ? language.localized("rcdoctor can't back up \(name).") : ""
        // What a successor has changed is not a loss, so its differences would only alarm.
        let evidence = containment == .superseded ? [] : differences
        return language.sentences([lead] + evidence + [danger(from: sourceName, in: language), unsaved])
    }

    /// How a comparison has proved that the source contains the dataset; nil if replication IDs show that.
    func proof(in language: Language) -> String? {
        guard source.comparison(with: copy)?.containment == Containment.contained.rawValue else { return nil }
        if source.hasEqualKeys(as: copy) {
            return language.localized("\(copy.node) and \(source.node) have equal keys.")
        }
        guard let later = copy.comparison(with: source)?.missingWrites else {
            return language.localized("The AOF of \(source.node) has all writes of \(copy.node).")
        }
        return language.localized("The AOF of \(source.node) has all writes of \(copy.node), and \(later) more.")
    }

    private func danger(from sourceName: String, in language: Language) -> String {
        let lacksWrites = containment == .lacking && source.lacksWrites(of: copy)
        let wasFlushed = source.hasMoreFlushes(than: copy) && !lacksWrites
        return switch containment {
        case .lacking where wasFlushed, .superseded where wasFlushed:
            language.localized("Keys may be lost, because \(sourceName) has been flushed.")
        case .lacking: language.localized("\(sourceName) is missing some writes, which would be lost.")
        case .superseded:
            language.localized("\(sourceName) has continued from that dataset, but may not have received every write.")
        case .unknown, .contained: language.localized("Any writes that are missing on \(sourceName) would be lost.")
        }
    }
}

extension DatasetComparisonFact {
    /// What differs, or why that is not known.
    fileprivate func sentences(in language: Language) -> [String] {
        var sentences: [String] = []
        if let missingWrites {
            sentences.append(
                language.localized(
                    "The AOF of \(node) ends with \(missingWrites, "write") that \(source) never received."
                )
            )
        }
        if let missingKeys, let extraKeys, let differentKeys {
            sentences.append(
                language.localized(
                    """
                    Keys only on \(node): \(missingKeys); only on \(source): \(extraKeys); with different values: \
                    \(differentKeys).
                    """
                )
            )
        }
        if let problem { sentences.append(language.localized("The keys could not be compared: \(problem).")) }
        if containment == Containment.unknown.rawValue {
            sentences.append(language.localized("It is not known which dataset is newer."))
        }
        return sentences
    }
}

extension DataCopy {
    /// A short description of the dataset.
    package var summary: String { summary(.english) }

    package func summary(_ language: Language, isBrief: Bool = false) -> String {
        let size = Formatter.bytes(Int64(bytes ?? 0))
        let age = changedAt.map { changed in
            let time = Formatter.duration(Int64(max(1, -changed)), in: language)
            return language.localized(", last written \(time) ago")
        }
        var count = language.localized("\(keys ?? 0, "key")")
        if let libraries = process?.libraries, libraries > 0 { count += language.localized(" and functions") }
        let amount = bytes == 0 ? "" : language.localized(", ") + size
        return switch place {
        case .memory: count + (isEmpty || isBrief ? "" : amount)
        case .rdb: language.localized("an RDB file of \(size)") + (age ?? "")
        case .aof: language.localized("an AOF of \(size)") + (age ?? "")
        case .none: language.localized("no data")
        case .unknown: language.localized("size unknown")
        }
    }

    /// Why the start of a master that `lacksDataFiles` may lose data, and what to do instead.
    package func missingFilesWarning(in language: Language) -> String {
        let directory = files.facts.first.map { FilePath.directory(of: $0.path) } ?? ""
        return language.localized(
            """
            \(node) has persistence enabled, but \(directory) has no data files, so the server would start empty. If \
            a disk is not mounted or the files were moved, correct that first.
            """
        )
    }
}

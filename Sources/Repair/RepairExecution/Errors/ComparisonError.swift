/// Why the keys of a dataset can't be read for a comparison.
enum ComparisonError: Error {
    case tooManyKeys(limit: Int)
    case filesNotFound
    case inContainer
    case unknownStart
}

extension ComparisonError: CustomStringConvertible {
    var description: String {
        switch self {
        case .tooManyKeys(let limit): "the free memory of this host is enough for only \(limit) keys"
        case .filesNotFound: "the data files could not be located"
        case .inContainer: "rcdoctor starts no temporary server in a container"
        case .unknownStart: "the config files or the user of the server are unknown"
        }
    }
}

package import ClusterModel
package import GRDB

/// One cell of a fact: what SQLite's STRICT tables can hold.
///
/// NULL means *unknown*, never "no" and never zero.
package enum FactValue: Sendable, Hashable {
    case null
    case integer(Int64)
    case real(Double)
    case text(String)

    package var text: String? {
        if case .text(let value) = self { value } else { nil }
    }

    /// The text as the name of a node.
    package var nodeName: NodeName? { text.map { NodeName($0) } }

    package var integer: Int64? {
        if case .integer(let value) = self { value } else { nil }
    }

    package var isNull: Bool { self == .null }
}

extension FactValue: CustomStringConvertible {
    package var description: String {
        switch self {
        case .null: "unknown"
        case .integer(let value): String(value)
        case .real(let value): String(value)
        case .text(let value): value
        }
    }
}

/// A Swift value that can be stored in a fact table.
package protocol FactConvertible {
    var factValue: FactValue { get }
}

extension FactConvertible where Self: RawRepresentable<String> {
    package var factValue: FactValue { .text(rawValue) }
}

extension String: FactConvertible {
    package var factValue: FactValue { .text(self) }
}

extension Int: FactConvertible {
    package var factValue: FactValue { .integer(Int64(self)) }
}

extension Int64: FactConvertible {
    package var factValue: FactValue { .integer(self) }
}

extension Bool: FactConvertible {
    package var factValue: FactValue { .integer(self ? 1 : 0) }
}

extension Double: FactConvertible {
    /// NaN and infinity are stored as unknown.
    package var factValue: FactValue { isFinite ? .real(self) : .null }
}

extension Optional: FactConvertible where Wrapped: FactConvertible {
    package var factValue: FactValue { self?.factValue ?? .null }
}

extension FactValue: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue {
        switch self {
        case .null: .null
        case .integer(let value): value.databaseValue
        case .real(let value): value.databaseValue
        case .text(let value): value.databaseValue
        }
    }

    package static func fromDatabaseValue(_ value: DatabaseValue) -> FactValue? {
        switch value.storage {
        case .null: .null
        case .int64(let number): .integer(number)
        case .double(let number): .real(number)
        case .string(let text): .text(text)
        case .blob: nil
        }
    }
}

extension NodeName: FactConvertible, DatabaseValueConvertible {
    package var factValue: FactValue { .text(text) }

    package var databaseValue: DatabaseValue { text.databaseValue }

    package static func fromDatabaseValue(_ value: DatabaseValue) -> NodeName? {
        String.fromDatabaseValue(value).map { NodeName($0) }
    }
}

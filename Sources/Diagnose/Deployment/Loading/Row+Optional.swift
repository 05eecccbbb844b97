package import ClusterModel
package import GRDB

extension Row {
    /// The text of a column that may be NULL: comparing `row[name]` itself with a text would crash on NULL.
    package func text(_ name: String) -> String? { self[name] }

    /// The node in a column that may be NULL.
    package func nodeName(_ name: String) -> NodeName? { self[name] }

    /// The number in a column that may be NULL.
    package func number(_ name: String) -> Int? { self[name] }
}

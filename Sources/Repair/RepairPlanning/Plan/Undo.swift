package import ClusterModel
package import Gate

/// How a step is reverted.
package struct Undo: Sendable, Hashable {
    package var action: Action
    /// The nodes that run the action; nil for the node of the step.
    package var nodes: [NodeName]?
    /// The nodes that must hold no keys for the action to run.
    package var nodesRequiredEmpty: [NodeName] = []
    /// Whether the action waits until all other steps are undone, as the CONFIG REWRITE that persists them must.
    package let runsLast: Bool

    package init(_ action: Action, on nodes: [NodeName]? = nil, runsLast: Bool = false) {
        self.action = action
        self.nodes = nodes
        self.runsLast = runsLast
    }
}

/// Whether a node of a shard could authenticate to another one, if that one became its master.
package struct TakeoverLoginFact: Fact {
    static let filledBy: [CollectorName] = [.config]

    /// Address of the node that would authenticate.
    package var node: String
    /// Address of the node that would be its master.
    package var target: String
    /// works, no_password (it has none, and one is needed), no_password_wanted (it has one, and the target refuses
    /// any), wrong_password, unknown_user, user_off (the user is disabled), no_permission or unknown.
    package var result: String
    /// User that it would authenticate as (masteruser).
    package var user: String?
    /// 1 if the target is its master already.
    package var now: Bool
}

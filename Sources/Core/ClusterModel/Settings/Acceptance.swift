/// Whether one server release accepts a line or an ACL rule.
package enum Acceptance: Sendable {
    case accepted, rejected, unknown
}

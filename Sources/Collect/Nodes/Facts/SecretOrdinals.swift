package import ClusterModel

/// Numbers the distinct passwords of a run, so that rules can compare what is never stored.
///
/// An ordinal gives nothing away: unlike a hash it can't be tried against a list of likely passwords.
package struct SecretOrdinals {
    private var numbers: [Secret: Int] = [:]

    /// Returns the secret's ordinal, assigned from 1 in order of first use; nil for an empty secret.
    package mutating func ordinal(of secret: Secret) -> Int? {
        guard !secret.isEmpty else { return nil }
        if let known = numbers[secret] { return known }
        numbers[secret] = numbers.count + 1
        return numbers.count
    }

    /// Returns the ordinal of a password's hash, so that a setting can be compared with the passwords of ACL users.
    package mutating func ordinal(ofPassword password: Secret) -> Int? {
        password.isEmpty ? nil : ordinal(of: ACLRules.hash(of: password))
    }
}

package import ClusterModel

/// Lets tests write a name as a literal; the product converts text explicitly.
extension NodeName: ExpressibleByStringInterpolation {
    package init(stringLiteral text: String) {
        self.init(text)
    }
}

extension Array where Element: Sendable {
    /// Maps all elements at once, preserving order.
    package func concurrentMap<Result: Sendable>(_ work: @Sendable @escaping (Element) async -> Result) async
        -> [Result]
    {
        await limitedMap(count, work)
    }

    /// Maps the elements with work that mostly waits, at most `limit` at once, preserving order.
    package func limitedMap<Result: Sendable>(_ limit: Int, _ work: @Sendable @escaping (Element) async -> Result) async
        -> [Result]
    {
        await withTaskGroup(of: (Int, Result).self) { group in
            var results = [Result?](repeating: nil, count: count)
            for (index, element) in enumerated() {
                if index >= limit, let (done, result) = await group.next() { results[done] = result }
                group.addTask { (index, await work(element)) }
            }
            for await (index, result) in group { results[index] = result }
            return results.compactMap { $0 }
        }
    }
}

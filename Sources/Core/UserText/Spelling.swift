/// Returns the known word that is closest to a misspelled one, or nil if none is close.
///
/// - Parameter limit: the largest edit distance; by default 2 or a third of the word's length, whichever is greater.
package func didYouMean(_ word: String, among known: some Sequence<String>, limit: Int? = nil) -> String? {
    let letters = Array(word.unicodeScalars)
    let limit = limit ?? max(2, letters.count / 3)
    let similarInLength = known.filter { abs($0.unicodeScalars.count - letters.count) <= limit }
    return similarInLength.map { (distance: editDistance(letters, Array($0.unicodeScalars)), word: $0) }
        .filter { $0.distance <= limit }
        .min(by: <)?
        .word
}

/// Returns the known word that is only a slip of the fingers away: one edit for a short word, and otherwise two.
package func nearMiss(of word: String, among known: some Sequence<String>) -> String? {
    didYouMean(word, among: known, limit: word.utf8.count < 6 ? 1 : 2)
}

/// The number of letters to add, drop, change or swap with their neighbour to turn one word into the other.
private func editDistance(_ left: [Unicode.Scalar], _ right: [Unicode.Scalar]) -> Int {
    var beforeLast: [Int] = []
    var last = Array(0...right.count)
    for (row, letter) in left.enumerated() {
        var current = [row + 1]
        for (column, other) in right.enumerated() {
            var cost = last[column] + (letter == other ? 0 : 1)
            cost = min(cost, last[column + 1] + 1, current[column] + 1)
            if row > 0, column > 0, letter == right[column - 1], left[row - 1] == other {
                cost = min(cost, beforeLast[column - 1] + 1)
            }
            current.append(cost)
        }
        beforeLast = last
        last = current
    }
    return last[right.count]
}

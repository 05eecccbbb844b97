/// Divides a rectangle in proportion to weights, into parts that are close to squares.
///
/// Source: Bruls, Huizing and van Wijk, "Squarified Treemaps" (2000).
enum Treemap {
    struct Box: Hashable {
        var x: Double
        var y: Double
        var width: Double
        var height: Double
    }

    /// One box for each weight; the weights are positive, and best in descending order.
    static func boxes(_ weights: [Double], in frame: Box) -> [Box] {
        let scale = frame.width * frame.height / weights.reduce(0, +)
        var areas = weights.map { $0 * scale }[...]
        var free = frame
        var boxes = [Box]()
        while !areas.isEmpty {
            let isColumn = free.width >= free.height
            let side = max(isColumn ? free.height : free.width, 1e-9)
            var count = 1
            while count < areas.count,
                worstAspectRatio(areas.prefix(count + 1), side: side)
                    <= worstAspectRatio(areas.prefix(count), side: side)
            {
                count += 1
            }
            let thickness = max(areas.prefix(count).reduce(0, +) / side, 1e-9)
            var position = isColumn ? free.y : free.x
            for length in areas.prefix(count).map({ $0 / thickness }) {
                boxes.append(
                    isColumn
                        ? Box(x: free.x, y: position, width: thickness, height: length)
                        : Box(x: position, y: free.y, width: length, height: thickness)
                )
                position += length
            }
            if isColumn {
                free.x = free.x + thickness
                free.width = free.width - thickness
            } else {
                free.y = free.y + thickness
                free.height = free.height - thickness
            }
            areas = areas.dropFirst(count)
        }
        return boxes
    }

    /// The most extreme aspect ratio in a row of these areas along a side.
    private static func worstAspectRatio(_ areas: ArraySlice<Double>, side: Double) -> Double {
        let thickness = areas.reduce(0, +) / side
        let square = thickness * thickness
        return max((areas.max() ?? 0) / square, square / (areas.min() ?? 0))
    }
}

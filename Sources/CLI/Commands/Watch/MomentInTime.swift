import ArgumentParser
import Foundation

/// A moment as people name it: `03:10`, `2026-12-17 03:10`, or how long ago: `2h`, `3d`.
struct MomentInTime: ExpressibleByArgument {
    let date: Date

    init?(argument: String) { self.init(argument, now: .now) }

    init?(_ text: String, now: Date) {
        let units: [Character: Double] = ["s": 1, "m": 60, "h": 3600, "d": 86_400]
        if let unit = text.last.flatMap({ units[$0] }), let number = Double(text.dropLast()), number >= 0,
            number * unit < 1e9
        {
            date = now - number * unit
            return
        }
        let parts = text.replacing("T", with: " ").split(separator: " ")
        guard (1...2).contains(parts.count) else { return nil }
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .current
        var components = calendar.dateComponents([.year, .month, .day], from: now)
        if let day = parts.first, day.contains("-") {
            let numbers = day.split(separator: "-").compactMap { Int($0) }
            guard numbers.count == 3 else { return nil }
            (components.year, components.month, components.day) = (numbers[0], numbers[1], numbers[2])
        } else if parts.count == 2 {
            return nil
        }
        if let clock = parts.last, clock.contains(":") {
            let numbers = clock.split(separator: ":").compactMap { Int($0) }
            guard (2...3).contains(numbers.count), (0..<24).contains(numbers[0]), numbers.allSatisfy({ 0..<60 ~= $0 })
            else { return nil }
            (components.hour, components.minute) = (numbers[0], numbers[1])
            components.second = numbers.count == 3 ? numbers[2] : 0
        } else if parts.count == 2 || !text.contains("-") {
            return nil
        }
        guard let date = calendar.date(from: components) else { return nil }
        // A time of day in the future means yesterday.
        self.date = date > now && parts.count == 1 && !text.contains("-") ? date - 86_400 : date
    }
}

import UserText

/// Metrics in the Prometheus text format, which requires all samples of a metric to be grouped together.
package struct MetricPage: Sendable {
    package typealias Label = (String, String)
    package typealias Sample = (labels: [Label], value: Double)

    private struct Family {
        let head: String
        var lines = ""
    }

    private var order: [String] = []
    private var families: [String: Family] = [:]
    /// Labels added to every subsequent sample.
    package var common: [Label]

    package init(common: [Label]) {
        self.common = common
    }

    package var text: String { order.compactMap { families[$0] }.map { $0.head + $0.lines }.joined() }

    package mutating func addGauge(_ name: String, help: String, samples: [Sample]) {
        add(name, help: help, type: "gauge", samples: samples)
    }

    package mutating func addCounter(_ name: String, help: String, samples: [Sample]) {
        add(name, help: help, type: "counter", samples: samples)
    }

    /// Adds the samples of another page, with the labels that they have there.
    package mutating func add(contentsOf other: MetricPage) {
        order += other.order.filter { families[$0] == nil }
        families.merge(other.families) { Family(head: $0.head, lines: $0.lines + $1.lines) }
    }

    /// A metric without a sample is left out: a help line alone would say nothing.
    private mutating func add(_ name: String, help: String, type: String, samples: [Sample]) {
        guard !samples.isEmpty else { return }
        var family = families[name] ?? Family(head: "# HELP \(name) \(help)\n# TYPE \(name) \(type)\n")
        if families[name] == nil { order.append(name) }
        for sample in samples {
            let labels = (common + sample.labels).map { "\($0)=\"\(Self.escaped($1))\"" }.joined(separator: ",")
            let isInteger = sample.value == sample.value.rounded() && sample.value.magnitude < 1e15
            family.lines += "\(name){\(labels)} \(isInteger ? "\(Int(sample.value))" : "\(sample.value)")\n"
        }
        families[name] = family
    }

    private static func escaped(_ value: String) -> String {
        value.printable.escaping { $0 == "\\" || $0 == "\"" ? "\\\($0)" : nil }
    }
}

import Foundation

/// The results of the scans and checks of one simulated cluster.
struct Measurement {
    static let head = """
        | nodes | seconds | of them CPU | peak MB | answered | findings | snapshot kB | redis-cli check | ratio \
        | its MB | ratio | commands per node (most) | bytes asked (most) | kB answered (most) |
        |---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|
        """

    /// From the median scan.
    let scan: MeasuredScan
    let check: RivalCheck
    /// From the first scan.
    let load: LoadSummary

    var row: String {
        let cells =
            scan.cells + check.cells(beside: scan)
            + [load.commands.cell(), load.bytesRead.cell(), load.bytesWritten.cell(dividedBy: 1024)]
        return "| " + cells.joined(separator: " | ") + " |"
    }
}

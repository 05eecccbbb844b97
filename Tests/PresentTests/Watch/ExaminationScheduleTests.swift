import Foundation
import Testing

@testable import Watch

@Suite struct ExaminationScheduleTests {
    private let start = Date(timeIntervalSince1970: 1_800_000_000)

    @Test(
        "the intervals are those of docs/guides/monitoring.md",
        arguments: [(1, 60, 12), (10, 300, 60), (45, 270, 45), (600, 600, 600)]
    )
    func intervals(round: Int, quiet: Int, early: Int) {
        var schedule = ExaminationSchedule(every: .seconds(round))
        func firstDue() -> Int? {
            stride(from: round, to: 1000, by: round).first { schedule.isDue(at: start + Double($0)) }
        }
        schedule.recordHostReading(at: start)
        schedule.recordExamination(at: start, foundChange: false, hasError: false)
        #expect(firstDue() == quiet)
        #expect(schedule.isDue(at: start - 1))
        schedule.recordMinorChange()
        #expect(firstDue() == early)
        schedule.recordExamination(at: start, foundChange: false, hasError: true)
        #expect(firstDue() == early)
        schedule.recordExamination(at: start, foundChange: true, hasError: false)
        #expect(firstDue() == early)
        schedule.recordExamination(at: start, foundChange: true, hasError: true)
        #expect(firstDue() == max(10, round))
    }
}

import JourneyAnalysis
import Testing

@Suite struct AnomalyTests {
    private let week: [Int] = [100, 104, 96, 101, 99, 20, 0]

    @Test func `a quiet weekend is usual, and a quiet Monday is not`() {
        let month: [Int] = Array(repeatElement(week, count: 4).joined())
        for days in 0...month.count { #expect(Anomaly(counts: Array(month.prefix(days)), deviations: 3) == nil) }
        #expect(Anomaly(counts: month + [20], deviations: 3)?.usual == 100)
    }

    @Test func `less than a week is no baseline`() {
        #expect(Anomaly(counts: week.dropLast() + [900], deviations: 3) == nil)
        #expect(Anomaly(counts: week + [900], deviations: 3)?.value == 900)
    }

    @Test func `a percentage of few customers may vary more`() {
        func anomaly(_ count: Int, of total: Int) -> Anomaly? {
            Anomaly(counts: week.map { _ in 50 } + [count], of: week.map { _ in 100 } + [total], deviations: 3)
        }
        #expect(anomaly(0, of: 0) == nil)
        #expect(anomaly(4, of: 5) == nil)
        #expect(anomaly(80, of: 100)?.usual == 50)
    }
}

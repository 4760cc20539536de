import Database
import Testing

struct SharedTicksTests {
    @Test(arguments: [(500, 1_000, 1_500), (500, 1_499, 1_500), (200, 950, 1_000), (10_000, 3_700, 13_000)])
    func aSleepEndsAtTheLastTickWithinItsInterval(interval: Int, now: Int, end: Int) {
        #expect(SharedTicks.end(of: .milliseconds(interval), from: .milliseconds(now)) == .milliseconds(end))
    }
}

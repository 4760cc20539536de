import AppCore
import Foundation
import JSONDocuments
import ReportExports
import Testing

@Suite struct RecurrenceTests {
    /// Returns the next three runs in UTC, without the year.
    private func runs(_ rule: JSONValue, after day: String, in zone: String) throws -> [String] {
        let (recurrence, timeZone) = (try Recurrence(json: rule), try #require(TimeZone(identifier: zone)))
        var time = try Date("\(day)T00:00:00Z", strategy: .iso8601)
        return (1...3).map { _ in
            time = recurrence.next(after: time, in: timeZone)
            return String(time.ISO8601Format().dropFirst(5).prefix(11))
        }
    }

    @Test func aSkippedOrRepeatedTimeRunsOnce() throws {
        let rule: JSONValue = ["frequency": "daily", "time": "02:30"]
        let spring = try runs(rule, after: "2026-03-28", in: "Europe/Berlin")
        #expect(spring == ["03-28T01:30", "03-29T01:30", "03-30T00:30"])
        let autumn = try runs(rule, after: "2026-10-24", in: "Europe/Berlin")
        #expect(autumn == ["10-24T00:30", "10-25T00:30", "10-26T01:30"])
    }

    @Test func weekdaysAreLocal() throws {
        let rule: JSONValue = ["frequency": "weekly", "time": "00:15", "weekdays": [1, 7]]
        let found = try runs(rule, after: "2026-06-01", in: "Asia/Kathmandu")
        #expect(found == ["06-06T18:30", "06-07T18:30", "06-13T18:30"])
    }

    @Test func aShortMonthUsesItsLastDay() throws {
        let rule: JSONValue = ["frequency": "monthly", "time": "23:00", "dayOfMonth": 30]
        let found = try runs(rule, after: "2028-01-31", in: "Pacific/Honolulu")
        #expect(found == ["01-31T09:00", "03-01T09:00", "03-31T09:00"])
    }

    @Test(arguments: ["", "7:00", "24:00", "12:60", "-1:00", "07:00:", "07::00", "٠٧:٠٠"])
    func aMalformedTimeIsRefused(time: String) {
        #expect(throws: Problem.self) { try Recurrence(json: ["frequency": "daily", "time": .text(time)]) }
    }
}

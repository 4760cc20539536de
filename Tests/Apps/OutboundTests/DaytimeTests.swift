import Campaigns
import Foundation
import Testing

@Suite struct DaytimeTests {
    @Test(arguments: [
        ("2027-01-09T10:59", "2027-01-09T17:00"), ("2027-01-09T17:00", "2027-01-09T17:00"),
        ("2027-01-10T03:59", "2027-01-10T03:59"), ("2027-01-10T04:00", "2027-01-10T17:00"),
    ])
    func `daytime is from nine to twenty on every day`(now: String, next: String) throws {
        let zone = try #require(TimeZone(identifier: "America/Los_Angeles"))
        let opening = CallableTimes.daytime.next(from: try Date(now + ":00Z", strategy: .iso8601), in: [zone])
        #expect(opening.ISO8601Format() == next + ":00Z")
    }
}

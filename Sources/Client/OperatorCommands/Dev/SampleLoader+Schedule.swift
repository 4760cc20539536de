import APIClient
import Foundation
import JSONDocuments

extension SampleLoader {
    private static let historyWeeks = 4
    private static let solveLimit = Duration.seconds(120)

    /// Gives the shop a history, a forecast, and a published schedule for this week and the next.
    func createSchedule(of sample: Sample) async throws {
        try await apply(sample.workforce)
        try await send("PUT", "gamification", ["active": .flag(true)])
        guard
            try await send("GET", "work-schedules?businessUnit=shop")["items"]?.list?.contains(where: {
                $0["publishedAt"] != nil
            }) != true
        else { return }
        let format = Date.ISO8601FormatStyle().year().month().day()
        let today = try format.parse(await send("GET", "business-units/shop/overview")["today"]?.shown ?? "")
        // 1970-01-01 was a Thursday.
        let sinceMonday = (Int(today.timeIntervalSince1970) / 86_400 + 3) % 7
        func date(_ days: Int) -> String { format.format(today + 86_400 * Double(days - sinceMonday)) }
        for week in 1...Self.historyWeeks {
            let volumes = sample.volumes.replacing(/2024-01-0(\d)/) { date((Int($0.1) ?? 1) - 1 - 7 * week) }
            try await upload(
                volumes, from: Sample.volumesFile, to: "business-units/shop/history", key: "volumes-\(week)")
        }
        var fields: [String: JSONValue] = [
            "businessUnit": .text("shop"), "start": .text(date(0)), "weeks": .number(2),
            "description": .text("Sample"),
        ]
        fields["forecast"] = try await send("POST", "forecasts", fields)["id"]
        fields["solve"] = .object(["replays": .number(0)])
        var schedule = try await send("POST", "work-schedules", fields)
        let (path, deadline) = (
            "work-schedules/" + String(decoding: try (schedule["id"] ?? .null).json(), as: UTF8.self),
            ContinuousClock.now + Self.solveLimit
        )
        while schedule["step"] != nil, ContinuousClock.now < deadline {
            try await Task.sleep(for: .milliseconds(100))
            schedule = try await send("GET", path)
        }
        guard schedule["step"] == nil, schedule["error"] == nil else {
            return Console.say(
                "The sample has no published schedule. \(schedule["error"]?.shown ?? "It is still being generated.")")
        }
        try await send("POST", path + "/publish", ["revision": schedule["revision"] ?? .null])
    }
}

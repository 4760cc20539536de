import AppCore

struct ScheduleSettings: APIModel {
    static let rules = [
        "description": FieldRule(.text(0...200), standard: ""),
        "backlog": FieldRule(
            .integer(0...100_000), note: "The deferred contacts that wait at the start, by planning group.",
            standard: [:], count: 0...100),
    ]
    let description: String
    let forecast: Int?
    let backlog: [String: Int]
}

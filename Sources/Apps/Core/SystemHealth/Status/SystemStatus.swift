import AppCore
import Foundation

/// A check with its readings.
struct CheckStatus: APIModel {
    static let rules = ["advice": FieldRule(note: "What to do if the level is not ok.")]

    let id: String
    let title: String
    let group: HealthCheck.Group
    let advice: String
    let raisesAlerts: Bool
    private(set) var level: HealthReading.Level
    private(set) var readings: [HealthReading]

    /// Returns nil for a check that does not apply.
    init?(_ result: HealthChecks.Result, on instance: String) {
        guard let worst = result.readings.map(\.level).max() else { return nil }
        id = result.check.id
        title = result.check.title
        group = result.check.group
        advice = result.check.advice
        raisesAlerts = result.check.raisesAlerts
        level = worst
        readings = result.readings
        for index in readings.indices where result.check.scope == .instance { readings[index].instance = instance }
    }

    /// Adds the readings that are specific to another instance.
    mutating func merge(_ other: Self) {
        readings += other.readings.filter { $0.instance != nil }
        readings.sort { $0.instance ?? "" < $1.instance ?? "" }
        level = readings.map(\.level).max() ?? level
    }

    mutating func add(_ reading: HealthReading) {
        readings.insert(reading, at: 0)
        level = max(level, reading.level)
    }
}

/// The health of the whole installation, as one instance sees it.
struct SystemStatus: APIModel {
    static let rules = [
        "level": FieldRule(note: "The worst level of all checks."),
        "removableInstances": FieldRule(note: "Missing instances that health.instances does not list."),
    ]

    let level: HealthReading.Level
    let instance: String
    let asOf: Date
    let checks: [CheckStatus]
    let removableInstances: [String]
}

import Foundation

/// Follows a condition only after it has held for a delay, so that a figure near its limit causes no flood of alerts.
package struct DelayedSwitch: Codable, Equatable, Sendable {
    package private(set) var isOn = false
    private var differsSince: Date?

    package init() {}

    package mutating func observe(_ condition: Bool, delay: TimeInterval, now: Date) {
        let since = differsSince ?? now
        if since + delay <= now { isOn = condition }
        differsSince = condition == isOn ? nil : since
    }
}

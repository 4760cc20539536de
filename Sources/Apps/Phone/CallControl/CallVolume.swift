import Foundation

/// Counts the outside calls that each caller has started in the last hour.
package struct CallVolume: Equatable, Sendable {
    package enum Excess: Equatable, Sendable {
        case calls, callsAbroad
    }

    private struct Start: Equatable {
        let time: Date
        let isAbroad: Bool
    }

    private static let period: TimeInterval = 3_600

    private var starts: [String: [Start]] = [:]
    private var sweptAt = Date.distantPast

    package init() {}

    /// Counts a call, unless it would exceed a limit.
    /// - Parameter perHour: nil to count only calls abroad.
    package mutating func admit(
        _ caller: String, isAbroad: Bool, perHour: Int?, abroadPerHour: Int, now: Date
    ) -> Excess? {
        func isRecent(_ start: Start) -> Bool { now < start.time + Self.period }
        if now > sweptAt + Self.period {
            starts = starts.filter { $0.value.contains(where: isRecent) }
            sweptAt = now
        }
        let recent = starts[caller, default: []].filter(isRecent)
        if let perHour, recent.count >= perHour { return .calls }
        if isAbroad, recent.count(where: \.isAbroad) >= abroadPerHour { return .callsAbroad }
        if isAbroad || perHour != nil { starts[caller] = recent + [Start(time: now, isAbroad: isAbroad)] }
        return nil
    }
}

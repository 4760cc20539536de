internal import Primitives

/// A re-prioritisation rule in absolute times: adds `points` at `start` and after each `period`, up to `maximum`.
struct PriorityRamp: Sendable, Equatable, WireValue {  // wire: since=24
    var start: Instant
    var period: TimeSpan  // wire: codec=SignedSpan
    var points: Int32  // wire: as=signed
    var maximum: Int32  // wire: as=signed
}

extension PriorityRamp {
    /// The ramp of a worktype without rules: 20 steps of 5 points, over the last day or the item's whole life.
    init(from origin: Instant, toward due: Instant) {
        let length = max(.zero, min(due - origin, .seconds(86_400)))
        let period = TimeSpan.microseconds(length.microseconds / 20)
        self.init(start: due + period * -19, period: period, points: 5, maximum: 100)
    }

    /// Fails for a rule about a due date if there is none.
    init?(_ rule: Reprioritisation.Rule, from origin: Instant, toward due: Instant?) {
        var start = origin + (rule.waiting ?? .zero)
        if let lead = rule.dueWithin {
            guard let due else { return nil }
            start = due + lead * -1
        }
        self.init(start: start, period: rule.period ?? .zero, points: rule.points, maximum: rule.maximum ?? rule.points)
    }

    /// The time at which it has certainly reached its maximum.
    var end: Instant { start + period * Int64(maximum / max(1, points)) }

    func total(at time: Instant) -> Int64 {
        guard time >= start else { return 0 }
        guard period > .zero else { return Int64(maximum) }
        let repeats = min((time - start).microseconds / period.microseconds, Int64(maximum))
        return min((repeats + 1) * Int64(points), Int64(maximum))
    }
}

import Primitives
import Routing

/// Rules of schedules (RFC 5545): read, and followed for two years.
enum Recurrences {
    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let rule = try? Recurrence(text: String(decoding: bytes, as: UTF8.self)) else { return }
        let start = CivilTime(day: 20_000 + Int64(StableHash.of(bytes) % 1_500), second: 28_800)
        let (middle, horizon) = (CivilTime(day: start.day + 400), CivilTime(day: start.day + 731))
        func times(notBefore earliest: CivilTime) -> [CivilTime] {
            var times: [CivilTime] = []
            rule.forEach(from: start, notBefore: earliest, until: horizon) { time in
                times.append(time)
                return true
            }
            return times
        }
        let all = times(notBefore: start)
        guard zip(all, all.dropFirst()).allSatisfy({ $0 < $1 }), all.allSatisfy((start...horizon).contains) else {
            throw FuzzTarget.Finding(description: "times are out of order, or out of bounds")
        }
        guard times(notBefore: middle) == all.filter({ $0 >= middle }) else {
            throw FuzzTarget.Finding(description: "skipping earlier times changes later ones")
        }
    }
}

import Foundation

/// The time of a conversation's erasure, as far as it is known.
struct ErasureTime: Decodable {
    let earliest: Date
    let isExact: Bool

    /// Returns the earliest exact time, or else the latest lower bound.
    static func best(of times: ErasureTime?...) -> ErasureTime? {
        let known = times.compactMap(\.self)
        return known.filter(\.isExact).min { $0.earliest < $1.earliest } ?? known.max { $0.earliest < $1.earliest }
    }
}

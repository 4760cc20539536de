import Foundation

/// Blocks the addresses from which SIP passwords are guessed.
///
/// An address from which a right password has come lately is not blocked: many phones can share it, and they must be
/// able to call for help.
package struct PasswordThrottle: Codable, Equatable, Sendable {
    private struct Failures: Codable, Equatable {
        var count = 0
        /// The end of the period that is counted, or of the block.
        var until: Date
    }

    package static let failureLimit = 10
    package static let period: TimeInterval = 600
    private static let trustPeriod: TimeInterval = 24 * 3_600
    /// Of each table. A full one takes no new addresses until others expire.
    private static let addressLimit = 50_000

    private var failures: [String: Failures] = [:]
    private var trustedUntil: [String: Date] = [:]

    package init() {}

    /// The addresses that have reached the limit, in order.
    package var offenders: [String] { failures.filter { $0.value.count >= Self.failureLimit }.keys.sorted() }
    package var blocked: [String] { offenders.filter { trustedUntil[$0] == nil } }

    package mutating func record(isRight: Bool, from address: String, now: Date) {
        if isRight {
            // Renewing at most hourly keeps the value, and so its file, unchanged in between.
            let isFresh = trustedUntil[address].map { $0 > now + Self.trustPeriod - 3_600 }
            if isFresh == false || (isFresh == nil && trustedUntil.count < Self.addressLimit) {
                trustedUntil[address] = now + Self.trustPeriod
            }
        } else if failures[address] != nil || failures.count < Self.addressLimit {
            var entry = failures[address] ?? Failures(until: now + Self.period)
            entry.count += 1
            if entry.count >= Self.failureLimit { entry.until = now + Self.period }
            failures[address] = entry
        }
    }

    package mutating func expire(now: Date) {
        failures = failures.filter { now < $0.value.until }
        trustedUntil = trustedUntil.filter { now < $0.value }
    }
}

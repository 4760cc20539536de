/// What the bits of a recovery epoch say (docs/decisions/0035-epochs-of-streams.md).
///
/// The low 52 name the log: the start of the node that began it, in microseconds, enough until the year 2112. The high 12 are
/// raised where that does not put it above a lost log, because the clock has stepped back.
enum RecoveryEpoch {
    private static let step: UInt64 = 1 << 52

    /// Whether a shard has lost what it held, if its epoch was `known` (nil: never heard of) and is now `epoch`.
    static func isRecovery(from known: UInt64?, to epoch: UInt64) -> Bool {
        known.map { $0 % step != epoch % step } ?? false
    }

    /// An epoch of the same log above `known`; nil when the high bits are used up.
    static func raised(_ epoch: UInt64, above known: UInt64) -> UInt64? {
        let level = known - known % step + epoch % step
        if level > known { return level }
        return level <= .max - step ? level + step : nil
    }
}

public import Cluster
internal import Primitives
public import Routing

/// Deletes the expired data of the shards that this node leads, except what is under a legal hold.
public struct RetentionDriver: Sendable {
    private struct ProtectionsAwaited: Error, CustomStringConvertible {
        let description =
            "expired conversations and journeys are kept until tandem-apps has sent its protections, "
            + "which needs version floor 3, all its instances upgraded, and no unfinished restore"
    }

    /// Within these bounds, a pause is four times as long as the round before it.
    private static let pauses = Duration.seconds(1)...Duration.seconds(60)

    private let system: TandemSystem
    private let cache: ConfigurationCache
    private let delayed: @Sendable (any Error) -> Void

    /// - Parameter delayed: called when a round fails for a new reason.
    public init(system: TandemSystem, cache: ConfigurationCache, delayed: @escaping @Sendable (any Error) -> Void) {
        self.system = system
        self.cache = cache
        self.delayed = delayed
    }

    /// Runs until it is cancelled.
    public func run() async {
        var reason: String?
        while !Task.isCancelled {
            let began = ContinuousClock.now
            do {
                try await expire()
                reason = nil
            } catch {
                if reason != "\(error)" { delayed(error) }
                reason = "\(error)"
            }
            let pause = (ContinuousClock.now - began) * 4
            try? await Task.sleep(for: min(max(pause, Self.pauses.lowerBound), Self.pauses.upperBound))
        }
    }

    private func expire() async throws {
        let periods = cache.current.organization.document.retentionPeriods
        var isWaiting = false
        try await system.node.expireData(after: periods) {
            isWaiting = try await system.erasures.pending().awaitsProtections
            let holds = try await LegalHolds(system)
            guard isWaiting else { return try await holds.permit(for: currentPeriods()) }
            // The keys of journey events still expire, because no protection covers them.
            let forEver = ArchiveRetention().age
            return try await holds.permit(for: RetentionPeriods(endedEntities: forEver, archive: forEver))
        }
        if isWaiting { throw ProtectionsAwaited() }
    }

    /// The cache can lag behind a longer period, so this also reads the newest changes.
    private func currentPeriods() async throws -> RetentionPeriods {
        var centre = cache.current
        while true {
            let known = centre.version
            let (changes, _, _) = try await system.centre.changes(since: known)
            for change in changes { centre.apply(change, at: .zero) }
            if centre.version <= known { return centre.organization.document.retentionPeriods }
        }
    }
}

extension OrganizationSettings {
    public var retentionPeriods: RetentionPeriods {
        func period(_ days: UInt16) -> TimeSpan { .seconds(86_400 * Int64(days)) }
        return RetentionPeriods(endedEntities: conversationDays.map(period), archive: journeyDays.map(period))
    }
}

import CardNumbers
import Foundation
import Synchronization
import TandemSDK

/// Reads the organization's time zone, country and card masking from the cluster. While it is down, the last known ones apply.
final class OrganizationZone: Sendable {
    /// The zone that the running configuration batch sets, which the cluster does not have yet.
    @TaskLocal static var pending: String?
    private static let refreshTimeLimit = Duration.seconds(1)

    private let cache = ExpiringCache<Bool, Organization>(lifetime: 2, capacity: 2)
    private let lastKnown = Mutex<Organization?>(nil)
    private let masking = ExpiringCache<Bool, Bool>(lifetime: 2, capacity: 2)
    /// Until the cluster has answered, masking is the safer guess.
    private let lastMasking = Mutex(true)

    func name(from cluster: TandemClient, now: Date) async throws -> String {
        if let pending = Self.pending, TimeZone.isName(pending) { return pending }
        return try await organization(from: cluster, now: now).timeZone ?? "UTC"
    }

    func organization(from cluster: TandemClient, now: Date) async throws -> Organization {
        let known = lastKnown.withLock { $0 }
        let read: @Sendable () async throws -> Organization = { try await cluster.organization() }
        let organization: Organization = try await cache.value(for: true, now: now) {
            guard let known else { return try await read() }
            let current: Organization? = try? await withTimeLimit(Self.refreshTimeLimit, read)
            return current ?? known
        }
        lastKnown.withLock { $0 = organization }
        return organization
    }

    func masksCards(from cluster: TandemClient, now: Date) async throws -> Bool {
        try await masking.value(for: true, now: now) { [self] in
            let current = try? await withTimeLimit(Self.refreshTimeLimit) { try await cluster.masksCardNumbers() }
            try Task.checkCancellation()
            return lastMasking.withLock { known in
                known = current ?? known
                return known
            }
        }
    }

    /// Call it after a request that may have changed the organization.
    func invalidate() {
        cache.removeAll()
        masking.removeAll()
    }
}

extension Services {
    /// Returns the country of phone numbers without a calling code. It does not use the database.
    package func country() async throws -> String? {
        try await organizationZone.organization(from: cluster.client(forChannel: "organization"), now: now).country
    }

    /// Returns the mask for free text that the applications store themselves. It does not use the database.
    package func cardMask() async throws -> CardMask {
        let client = cluster.client(forChannel: "organization")
        return CardMask(isEnabled: try await organizationZone.masksCards(from: client, now: now))
    }

    /// Applies ``cardMask()``, and reads the setting only if the value has something to mask.
    package func masked<Value: Equatable>(_ value: Value, by change: (CardMask, Value) -> Value) async throws -> Value {
        let masked = change(CardMask(), value)
        guard masked != value else { return value }
        return try await cardMask().isEnabled ? masked : value
    }

    package func masked(_ text: String) async throws -> String { try await masked(text) { $0.text($1) } }

    /// Returns the IANA name of the organization's time zone, or `UTC`. It does not use the database.
    /// - Parameter own: is returned instead, unless it is nil.
    package func timeZoneName(preferring own: String? = nil) async throws -> String {
        if let own { return own }
        return try await organizationZone.name(from: cluster.client(forChannel: "organization"), now: now)
    }

    package func timeZone(preferring own: TimeZone? = nil) async throws -> TimeZone {
        if let own { return own }
        let name = try await timeZoneName()
        guard let zone = TimeZone(identifier: name) else {
            throw Problem.conflict(
                "This server does not know the organization's time zone, \(name). Update its tzdata.")
        }
        return zone
    }
}

import AppCore
import Foundation
import TandemSDK

/// The sizes and periods of the data that the cluster deletes by itself.
///
/// A new installation's default reaches the cluster only when it could first delete something. Stored earlier, it would
/// also apply to an older backup that is restored into that cluster.
struct ClusterPeriods: Sendable {
    static let kinds = [
        DataKind.journeys,
        DataKind("feed", "Event feed", "Events without personal data. The nodes' data.feedDays sets the period."),
        DataKind("held", "Held journeys", "Journeys and transcripts that a legal hold keeps past their period."),
    ]
    static let adjustable = [DataKind.conversations.id, DataKind.journeys.id]
    static let standardDays = 1_825
    private static let forEver = 36_500

    private let services: Services
    private let stored: [StoredData]
    /// Includes the default, where that applies.
    private var organization: Organization
    private var usesDefault = false

    init(_ services: Services) async throws {
        self.services = services
        let age = try await Self.installationAge(services)
        organization = try await services.retentionClient.organization()
        stored = try await services.retentionClient.storage(previewingDays: age.map { min($0 + 1, Self.forEver) })
        // Conversations from before the installation show that the cluster was upgraded or restored.
        usesDefault =
            stored.first { $0.kind == DataKind.conversations.id }?.dueCount == 0
            && organization.conversationDays == nil && organization.journeyDays == nil
            && Self.adjustable.allSatisfy { days(of: $0) == nil }
        guard usesDefault else { return }
        organization.conversationDays = Self.standardDays
        organization.journeyDays = Self.standardDays
    }

    static func dueCount(of kind: String, days: Int, _ services: Services) async throws -> Int? {
        try await services.retentionClient.storage(previewingDays: days).first { $0.kind == kind }?.dueCount
    }

    /// Returns the period after which the cluster deletes messages, or nil if it keeps them or cannot state a period.
    static func journeyDays(_ services: Services) async throws -> Int? {
        do {
            return try await services.retentionClient.storage().first { $0.kind == DataKind.journeys.id }?.retentionDays
        } catch TandemError.refused(let problem) where problem.status == 404 || problem.isBelowVersionFloor {
            return nil
        }
    }

    static func storeDefaultIfDue(_ services: Services) async throws {
        guard let age = try await installationAge(services), age >= standardDays else { return }
        let periods = try await ClusterPeriods(services)
        guard periods.usesDefault else { return }
        let author = Principal(
            id: "apps:retention", name: "Retention", clusterRoles: [.admin], divisions: ["*"], permissions: [])
        try await services.cluster.client(for: author).saveOrganization(periods.organization)
    }

    func bytes(of kind: String) -> Int? { stored.first { $0.kind == kind }?.bytes }

    func days(of kind: String) -> Int? {
        if usesDefault, Self.adjustable.contains(kind) { return Self.standardDays }
        return stored.first { $0.kind == kind }?.retentionDays
    }

    func set(_ new: Int?, of kind: String, by user: Principal) async throws {
        let new = new ?? Self.forEver
        var changed = organization
        if kind == DataKind.journeys.id {
            guard new >= days(of: DataKind.conversations.id) ?? Self.forEver else {
                throw Problem.invalid("/days", "must not be shorter than the period of conversations")
            }
            changed.journeyDays = new
        } else {
            guard new <= days(of: DataKind.journeys.id) ?? Self.forEver else {
                throw Problem.invalid("/days", "must not be longer than the period of journeys; lengthen that first")
            }
            changed.conversationDays = new
        }
        try await services.publishProtections()
        try await services.cluster.client(for: user).saveOrganization(changed)
        await services.noteOrganization()
        try await services.jobs.schedule(RetentionSweep.name, key: "", at: services.now)
    }

    /// Returns whole days, or nil for an upgraded installation.
    private static func installationAge(_ services: Services) async throws -> Int? {
        try await RetentionPeriods(in: services.database).installedAt
            .map { max(0, Int(services.now.timeIntervalSince($0)) / 86_400) }
    }
}

import AppCore
import BusinessHours
import Expressions
import Foundation
import TandemSDK

/// The configuration of campaigns. Each value has its own caches, so create it once.
package struct CampaignStores: Sendable {
    package let services: Services
    package let campaigns: ConfigurationStore<Campaign>
    package let lists: ConfigurationStore<ContactList>
    package let doNotContact: ConfigurationStore<DoNotContactList>
    package let times: ConfigurationStore<CallableTimes>
    let ruleSets: ConfigurationStore<CampaignRuleSet>
    let providers: DoNotContactProviders
    private let organizationHours: OrganizationHoursCache

    package init(_ services: Services) {
        self.services = services
        campaigns = ConfigurationStore(services)
        lists = ConfigurationStore(services)
        doNotContact = ConfigurationStore(services)
        times = ConfigurationStore(services)
        ruleSets = ConfigurationStore(services)
        providers = DoNotContactProviders(services: services)
        organizationHours = OrganizationHoursCache(services)
    }

    var runners: [any CampaignRunner] {
        services.providers(of: (any CampaignFeature.Type).self).map { $0.runner(self) }
    }

    /// Returns nil if there is no such campaign.
    package func plan(_ id: String) async throws -> CampaignPlan? {
        guard let campaign = try await cached(id, in: campaigns) else { return nil }
        let list = try await required(campaign.list, in: lists)
        var gate = try await gate(on: campaign.channel, lists: ListScope(of: campaign), times: campaign.callableTimes)
        if campaign.channel != .email, campaign.anyHour != true { gate.times = gate.times ?? .daytime }
        if campaign.allowsDuplicates != true { gate.duplicates = campaign.alwaysRunning ? .skippedForADay : .skipped }
        gate.isUpgrading = { [cluster = services.cluster] in try await cluster.isUpgrading() }
        gate.filter = try campaign.filter.map(CELExpression.init)
        gate.campaign = id
        gate.consentPurpose = campaign.consentPurpose
        gate.limits = campaign.limits
        if let ruleSet = campaign.ruleSet { gate.rules = try await required(ruleSet, in: ruleSets).compiled() }
        var plan = CampaignPlan(id: id, campaign: campaign, list: list, gate: gate)
        if let hours = campaign.schedule.times {
            plan.runTimes = try await required(hours, in: times)
        } else if campaign.schedule.alwaysOpen != true {
            plan.isOrganizationOpen = try await organizationHours.verdict()?.isOpen ?? true
        }
        return plan
    }

    package func gate(on channel: OutboundChannel, lists: ListScope, times id: String?) async throws -> Gate {
        var gate = Gate(channel: channel)
        for list in lists.named { _ = try await required(list, in: doNotContact) }
        gate.lists = lists
        if let id { gate.times = try await required(id, in: times) }
        return gate
    }

    /// Returns the country of national numbers.
    package func country(or own: String?) async throws -> String? {
        if let own { return own }
        return try await services.cluster.client(forChannel: Campaigns.name).organization().country
    }

    /// A miss is confirmed, because work can start before the signal of a new document has cleared the cache.
    private func cached<Kind>(_ id: String, in store: ConfigurationStore<Kind>) async throws -> Kind? {
        if let document = try await store.document(id) { return document }
        return try await store.document(id, in: services.database)
    }

    private func required<Kind>(_ id: String, in store: ConfigurationStore<Kind>) async throws -> Kind {
        guard let document = try await cached(id, in: store) else {
            throw Problem.conflict("The \(Kind.info.singular) \"\(id)\" no longer exists.")
        }
        return document
    }
}

/// A campaign with everything that it refers to.
package struct CampaignPlan: Sendable {
    package let id: String
    package let campaign: Campaign
    package let list: ContactList
    package var gate: Gate
    var runTimes: CallableTimes?
    /// When the plan was read. It applies to a campaign without `runTimes`.
    var isOrganizationOpen = true

    /// The start of the day over which the abandon rate is counted.
    package func startOfDay(_ now: Date) throws -> Date { try calendar().startOfDay(for: now) }

    /// Returns why a queue cannot take the campaign's conversations.
    package func problem(ofQueue queue: String?, taking mediaType: String, _ services: Services) async throws -> String?
    {
        guard let queue else { return nil }
        let media = try await services.cluster.client(forChannel: Campaigns.name).queue(queue).mediaTypes
        return media?.contains(MediaType(rawValue: mediaType)) == false
            ? "The queue \"\(queue)\" does not take the conversation type \(mediaType)." : nil
    }

    /// Whether the campaign's schedule allows attempts.
    package func isScheduled(at now: Date) throws -> Bool {
        let schedule = campaign.schedule
        guard now >= schedule.startsAt ?? .distantPast, now < schedule.endsAt ?? .distantFuture else { return false }
        return try runTimes?.allows(now, in: calendar()) ?? isOrganizationOpen
    }

    private func calendar() throws -> Calendar {
        Calendar(zone: try TimeZone(stored: campaign.schedule.timeZone, of: "campaign '\(campaign.name)'"))
    }
}

import AppCore
import Database
import FlowEngine
import FlowRuns
import Foundation
import TandemSDK

/// Applies the policies to an interaction that has ended, exactly once.
struct PolicyActions {
    let stores: QualityStores

    /// - Parameter isSilent: leaves out surveys and evaluations, because there is nothing to rate.
    func apply(to id: Int, _ conversation: Conversation, flows: PhaseFlows.Results?, isSilent: Bool) async throws {
        let services = stores.services
        guard let interaction = try await InteractionStore(services).find(id)
        else { return }
        let matched = try await stores.policies(matching: .ended(id))
        let isDeleted = matched.contains(where: \.document.delete)
        let acting = isDeleted ? [] : matched
        func latest(_ days: [Int?]) -> Date? {
            days.contains(nil) ? nil : days.compactMap(\.self).max().map { interaction.endedAt + 86_400 * Double($0) }
        }
        let retentions = acting.compactMap(\.document.retain)
        let isRated = interaction.agent != nil && !isSilent
        let choice = flows?.invitation
        var asked = interaction.agent == nil ? nil : flows.flatMap { FlowSurvey($0, after: interaction) }
        var invitation: SurveyInvitation?
        let surveys = acting.compactMap(\.document.survey).filter { !$0.needsFlow || choice?.isWanted == true }
        // A customer is asked once, unless a flow wants a link for one who has not answered.
        if let survey = surveys.first, isRated, asked.map({ !$0.isAnswered && choice?.isWanted == true }) ?? true {
            invitation = try await SurveyInvitation(survey, after: interaction, conversation, choice: choice, stores)
            if invitation != nil { asked = nil }
        }
        var selections: [(Quotas.Selection, agent: String)] = []
        var agentsByPolicy: [String: [String]] = [:]
        for (policy, document) in acting where isRated {
            let agents = try await agents(meeting: document.criteria, in: interaction, conversation)
            agentsByPolicy[policy] = agents
            // After a transfer, evaluators get the last of them.
            let agent = agents.last ?? interaction.agent ?? ""
            selections += try await Quotas(stores: stores).selections(of: document, id: policy).map { ($0, agent) }
        }
        let outcome = InteractionStore.PolicyOutcome(
            policies: matched.map(\.id), deleteAt: isDeleted ? interaction.endedAt : latest(retentions.map(\.days)),
            archiveAt: latest(retentions.filter { $0.archiveAfterDays != nil }.map(\.archiveAfterDays)),
            screensDeleteAt: latest(acting.compactMap(\.document.screens).map(\.days)),
            isExported: acting.contains(where: \.document.export))
        try await services.database.transaction { transaction in
            guard try await InteractionStore(services, in: transaction).setOutcome(outcome, of: id) else { return }
            if !retentions.isEmpty {
                try await RetentionJob(services: services).schedule(interaction.conversation, in: transaction)
            }
            if outcome.screensDeleteAt != nil {
                try await services.jobs.schedule(
                    CoverageJob.name, key: "\(id)", at: interaction.endedAt + CoverageJob.delay, in: transaction)
            }
            try await invitation?.send(in: transaction)
            try await asked?.store(services, in: transaction)
            for (selection, agent) in selections {
                try await Quotas(stores: stores).offer(interaction, of: agent, to: selection, in: transaction)
            }
            for policy in acting {
                guard let agents = agentsByPolicy[policy.id] else { continue }
                try await ScoringJob(stores: stores).add(interaction, agents: agents, by: policy, in: transaction)
            }
        }
    }

    /// Returns the agent of each segment that meets the criteria, in order.
    private func agents(
        meeting criteria: PolicyCriteria, in interaction: QualityInteraction, _ conversation: Conversation
    ) async throws -> [String] {
        var agents: [String] = []
        for segment in conversation.segments
        where segment.connectedAt != nil && interaction.agents.contains(segment.agent) {
            let groups = criteria.groups.isEmpty ? [] : try await InteractionFacts.groups(of: [segment.agent], stores)
            let tests = [
                (criteria.agents, [segment.agent]), (criteria.queues, [segment.queue]), (criteria.groups, groups),
            ]
            if tests.allSatisfy({ $0.isEmpty || $1.contains(where: $0.contains) }) { agents.append(segment.agent) }
        }
        return agents
    }
}

import AppCore
import Database

/// The assignment of an interaction to evaluators.
struct NewEvaluations {
    let interaction: QualityInteraction
    let agent: String
    let form: String
    let version: Int
    var policy: String?
    /// Empty for an ordinary evaluation.
    var calibration = ""

    /// Returns the new evaluations. An evaluator who has this one already gets no second.
    func assign(
        to evaluators: [Principal], by author: String?, _ services: Services, in transaction: Transaction
    ) async throws -> [EvaluationSummary] {
        var added: [EvaluationSummary] = []
        for evaluator in evaluators {
            guard let evaluation = try await EvaluationStore(services, in: transaction).add(self, for: evaluator) else {
                continue
            }
            try await QualityReports.evaluator.setName(evaluator.name, of: evaluator.id, division: nil, in: transaction)
            if evaluator.id != author {
                try await evaluation.notify(
                    evaluator.id,
                    calibration.isEmpty ? "An evaluation is assigned to you" : "A calibration is assigned to you",
                    services, in: transaction)
            }
            added.append(evaluation)
        }
        return added
    }
}

extension NewEvaluations {
    /// Checks a user's request.
    init(
        interaction id: Int, agent chosen: String?, form: String, by user: Principal, _ stores: QualityStores
    ) async throws {
        let interaction = try await InteractionStore(stores.services).read(id, for: user)
        guard let agent = chosen ?? interaction.agent, interaction.agents.contains(agent) else {
            throw Problem.invalid("/agent", "took no part in the interaction")
        }
        guard interaction.storage != .deleted else {
            throw Problem.conflict("The interaction's recordings have been deleted.")
        }
        guard try await stores.forms.document(form, usableIn: interaction.division) != nil,
            let version = try await FormVersionStore(stores.services).latest(of: form)?.version
        else {
            throw Problem.invalid("/form", "names no published form that is shared or in the interaction's division")
        }
        self.init(interaction: interaction, agent: agent, form: form, version: version)
    }

    func evaluator(_ id: String, at pointer: String, _ services: Services) async throws -> Principal {
        guard let user = try await services.sessions.currentPrincipal(id), user.mayEvaluate(interaction) else {
            throw Problem.invalid(
                pointer, "must be a user who may evaluate in this division, and took no part in the interaction")
        }
        return user
    }
}

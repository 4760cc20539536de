import AppCore
import JSONDocuments

/// Runs data actions for other features. A caller may use the actions of its division and those without one.
package struct DataActionRunner: Sendable {
    let actions: ConfigurationStore<DataAction>
    let integrations: ConfigurationStore<Integration>
    private let services: Services

    package init(_ services: Services) {
        self.services = services
        actions = ConfigurationStore(services)
        integrations = ConfigurationStore(services)
    }

    /// Returns nil if there is no such action for this division.
    package func contract(of id: String, from division: String?) async throws -> DataActionContract? {
        try await actions.document(id, usableFrom: division).map(DataActionContract.init)
    }

    /// Returns a text that changes with the action, for a caller that reuses its results.
    package func definition(of id: String, from division: String?) async throws -> String? {
        try await actions.document(id, usableFrom: division)?.jsonText()
    }

    /// Returns an object with every declared output, within the action's time limit. Do not call it in a transaction.
    /// - Parameter attemptSeconds: makes one attempt with this time limit, for a caller that retries by itself.
    /// - Throws: `CancellationError`, or an error of Tandem's own database before anything was sent.
    package func run(
        _ id: String, from division: String?, inputs: JSONValue, attemptSeconds: Double? = nil
    ) async throws -> Result<JSONValue, DataActionFailure> {
        guard var action = try await actions.document(id, usableFrom: division) else {
            return .failure(DataActionFailure(.missing, "There is no data action '\(id)' in this division."))
        }
        if let attemptSeconds {
            action.timeoutSeconds = attemptSeconds
            action.retries = 0
        }
        let health = ActionHealth(id: id, action: action, services: services)
        let began = ContinuousClock.now
        let result: Result<JSONValue, DataActionFailure>
        do {
            let call = try await call(action)
            try call.accept(inputs)
            try await health.admit()
            result = .success(try await call.run())
        } catch let failure as DataActionFailure {
            result = .failure(failure)
        }
        do {
            try await health.record(result, duration: .now - began)
        } catch {
            services.failures.report("a data action's call was not counted", error, ["action": "\(id)"])
        }
        return result
    }

    func call(_ action: DataAction) async throws -> ActionCall {
        let integration = try await integrations.document(action.integration, usableFrom: action.division)
        guard let integration, integration.isDatabase == (action.sql != nil) else {
            throw DataActionFailure(
                .missing, "The integration '\(action.integration)' is gone, or has changed its division or kind.")
        }
        return ActionCall(action, integration, services)
    }
}

extension ConfigurationStore {
    func document(_ id: String, usableFrom division: String?) async throws -> Kind? {
        try await document(id).flatMap { $0.division == nil || $0.division == division ? $0 : nil }
    }
}

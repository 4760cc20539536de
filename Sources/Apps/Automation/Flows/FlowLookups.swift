import AppCore
import Bots
import BusinessHours
import DataActions
import FlowEngine
import Foundation
import JSONDocuments
import Knowledge
import TandemSDK

/// Performs a flow's requests for opening hours, queues, decision tables, data actions, bots and knowledge.
package struct FlowLookups: Sendable {
    static let hoursFields = ["state", "specialDay", "message", "until"]

    static let articleFields = ["article", "title", "url", "score", "passage", "excerpt"]

    let actions: DataActionRunner
    let queueStaffing: QueueStaffing
    package let bots: BotRunner
    package let names: RoutingNames

    package init(_ services: Services) {
        actions = DataActionRunner(services)
        queueStaffing = QueueStaffing(services)
        bots = BotRunner(services)
        names = RoutingNames(services)
    }

    /// Returns whether the request may be sent again after an interruption.
    package func isRepeatable(_ lookup: FlowLookup, division: String?) async throws -> Bool {
        guard case .dataAction(let id, _) = lookup else { return true }
        return try await actions.contract(of: id, from: division)?.isSafeToRepeat ?? true
    }

    /// Any error becomes a result with the exit `failure`.
    /// - Parameters:
    ///   - rehearsalTime: the time in a test or simulation, whose evaluations do not count in a table's usage.
    ///   - caller: the run for which bots and searches are recorded.
    package func perform(
        _ lookup: FlowLookup, division: String?, cluster: TandemClient, rehearsalTime: Date? = nil,
        caller: BotCaller? = nil
    ) async -> FlowResult {
        do {
            switch lookup {
            case .hours(let line): return try await hours(of: line, at: rehearsalTime, cluster)
            case .queue(let query):
                return try await status(query, division: division, cluster, isRehearsal: rehearsalTime != nil)
            case .dataAction(let id, let inputs): return try await run(id, inputs: inputs, division: division)
            case .bot(let request): return try await respond(to: request, division: division, caller: caller)
            case .knowledge(let request): return try await search(request, division: division, caller: caller)
            case .table(let id, let version, let inputs):
                let body: JSONValue = ["inputs": inputs, "test": .flag(rehearsalTime != nil)]
                let pinned = body.setting("version", to: version.map { .integer(Int64($0)) })
                return try await evaluate(id, pinned, division: division, cluster)
            }
        } catch {
            let problem = Problem(error)
            // The details of a refused input can quote its value.
            let inputs = problem.fields.map(\.pointer).filter { $0.hasPrefix("/inputs/") }.map {
                $0.trimmingPrefix("/inputs/")
            }
            return .failure(
                inputs.isEmpty ? problem.detail : "Missing or invalid inputs: \(inputs.joined(separator: ", ")).")
        }
    }

    private func respond(to given: BotRequest, division: String?, caller: BotCaller?) async throws -> FlowResult {
        let unasked = given.unaskedActions ?? [:]
        var changing: Set<String> = []
        for id in Set(unasked.values.joined())
        where try await actions.contract(of: id, from: division)?.isSafeToRepeat == false {
            changing.insert(id)
        }
        var request = given
        request.changingTasks = unasked.filter { !changing.isDisjoint(with: $0.value) }.keys.sorted()
        return try await bots.respond(to: request, division: division, caller: caller)
    }

    private func search(_ request: KnowledgeRequest, division: String?, caller: BotCaller?) async throws -> FlowResult {
        var search = KnowledgeLibrary.Search(request.query, in: [request.base], division: division)
        search.customerLanguage = request.language
        search.threshold = request.threshold
        search.limit = 1
        search.includesText = false
        let match = try await bots.knowledge.search(search).first
        if let caller { try await bots.knowledge.log.record(search, answer: match, by: .flow, origin: caller.origin) }
        return try match.map { FlowResult(value: try $0.json().picking(Self.articleFields)) }
            ?? FlowResult(exit: "noMatch")
    }

    private func hours(of line: String, at time: Date?, _ cluster: TandemClient) async throws -> FlowResult {
        let verdict = try await BusinessHours(cluster).verdict(of: line.nonBlank, at: time)
        let reception = verdict?.document ?? ["state": "open"]
        let value = reception.setting("message", to: reception["action"]?["text"]).picking(Self.hoursFields)
        let exits = ["open": "next", "specialDay": "holiday", "emergency": "emergency"]
        return FlowResult(exit: exits[reception["state"]?.text ?? ""] ?? "closed", value: value)
    }

    private func evaluate(
        _ id: String, _ body: JSONValue, division: String?, _ cluster: TandemClient
    ) async throws -> FlowResult {
        let evaluation = try await cluster.evaluateTable(id, document: body)
        guard FlowReference.Kind.tables.isUsable(owner: evaluation["division"]?.text, from: division) else {
            return .failure("The decision table \(id) belongs to another division.")
        }
        guard let outputs = evaluation["outputs"] else { return FlowResult(exit: "noMatch") }
        var result = FlowResult(value: outputs.setting("results", to: outputs["results"] ?? evaluation["results"]))
        result.decision = evaluation.picking(["table", "version", "rows"])
        return result
    }

    private func run(_ id: String, inputs: JSONValue, division: String?) async throws -> FlowResult {
        let contract = try await actions.contract(of: id, from: division)
        switch try await actions.run(id, from: division, inputs: inputs) {
        case .failure(let failure): return .failure(failure.message)
        case .success(let outputs):
            var result = FlowResult(value: outputs)
            result.sensitiveFields = contract?.outputs.filter(\.isSensitive).map(\.name) ?? []
            return result
        }
    }
}

extension JSONValue {
    fileprivate func picking(_ names: [String]) -> JSONValue { .object(names.map { .init($0, self[$0] ?? .null) }) }
}

import AppCore
import FlowEngine
import Flows
import Foundation
import JSONDocuments
import TandemSDK

/// Starts, answers and reads runs.
struct RunRoutes: Sendable {
    private struct NewFlowRun: APIModel {
        struct FlowRunContact: APIModel {
            let email: String?
            let phone: String?
            let handle: String?
            let externalId: String?
        }

        static let rules = [
            "mediaType": FieldRule(.choice(["voice", "chat", "message", "email", "social"])),
            "queue": FieldRule(.identifier, note: "The fallback queue. Either this or a service line."),
            "serviceLine": FieldRule(.identifier), "attributes": FieldRule(.text(0...4_096), count: 0...100),
            "externalId": FieldRule(.text(1...255)), "threadKey": FieldRule(.text(1...255)),
            "customerBasis": FieldRule(.identifier, note: "How the person is known, as in POST /conversations."),
            "inputs": FieldRule(.text(0...4_096), note: "Values for the flow's inputs.", count: 0...50),
        ]

        let mediaType: String
        let queue: String?
        let serviceLine: String?
        let customer: FlowRunContact?
        let customerUnverified: Bool?
        let customerBasis: String?
        let attributes: [String: String]?
        let externalId: String?
        let threadKey: String?
        let inputs: [String: String]?
    }

    private struct FlowRunInput: APIModel {
        static let rules = [
            "id": FieldRule(.identifier, note: "Chosen by the sender. A repetition with it has no further effect."),
            "text": FieldRule(.text(1...4_000), note: "The customer's words or keys."),
            "sensitive": FieldRule(note: "Conceals it even if the question has just timed out.", standard: false),
        ]

        let id: String
        let text: String
        let sensitive: Bool
    }

    private struct FlowRunReceipt: APIModel {
        static let rules = ["message": FieldRule(note: "The input's number in the transcript.")]
        let message: Int
    }

    private static let filters: [Schema.Field] = [
        .optional("flow", .identifier), FlowRun.versionFilter,
        .optional("state", .choice(FlowRun.State.allCases.map(\.rawValue))),
        .optional("step", .identifier, "The step in which the run ended."), .optional("conversation", .text(1...300)),
    ]

    let channel: FlowChannel
    let history: RunHistory

    var routes: [Route] {
        let read = Access.permission(.readRuns)
        let run = Access.permission(.startRuns)
        let query = Self.filters + QueryPeriod.fields + Route.paging
        return [
            Route(
                .post, "/flows/{id}/runs", "Create a conversation that a flow serves", access: run, statuses: [201],
                handler: start),
            Route(
                .post, "/flow-runs/{id}/input", "Pass the customer's answer to a run", access: run, statuses: [201],
                handler: answer),
            Route(.get, "/flow-runs", "List runs of flows, newest first", access: read, query: query, handler: list),
            Route(.get, "/flow-runs/{id}", "Read a run with its path", access: read, handler: show),
        ]
    }

    @Sendable private func start(_ call: Call, _ user: Principal, _ input: NewFlowRun) async throws -> FlowRun {
        _ = try await channel.library.summary(call["id"], for: user)
        guard let program = try await channel.library.program(call["id"]) else {
            throw Problem(409, "not-published", "The flow is not published", "Publish the flow before you run it.")
        }
        guard program.flow.kind == .conversation else {
            let starter = [.workItem: "a trigger", .visit: "an action map"][program.flow.kind] ?? "a queue"
            throw Problem.conflict("This is a flow for \(program.flow.kind.label). Only \(starter) can run it.")
        }
        let cluster = call.services.cluster.client(for: user)
        let inputs = input.inputs ?? [:]
        var problems = inputs.keys.sorted().filter { !program.flow.inputs.contains($0) }.map {
            FieldProblem("/inputs/\($0.pointerEscaped)", "is not an input of the flow")
        }
        let fallbacks = [("/queue", "queues", input.queue), ("/serviceLine", "service-lines", input.serviceLine)]
        let scoped = RunEffects.client(call.services, division: program.flow.division)
        for case (let pointer, let kind, let id?) in fallbacks {
            let found: Empty? = try await scoped.referencedDocument(kind, id)
            if found == nil { problems.append(FieldProblem(pointer, "does not exist in the flow's division")) }
        }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        var request = NewConversation(mediaType: input.mediaType, queue: input.queue, serviceLine: input.serviceLine)
        request.customerUnverified = input.customerUnverified
        request.customerBasis = input.customerBasis.map(CustomerBasis.init)
        request.customer = input.customer.map {
            NewConversation.Contact(email: $0.email, phone: $0.phone, handle: $0.handle, externalId: $0.externalId)
        }
        request.attributes = input.attributes
        request.lease = FlowChannel.lease
        request.externalId = input.externalId
        request.threadKey = input.threadKey
        let conversation = try await cluster.createConversation(
            request, key: call.idempotencyKey)
        guard let id = try await channel.start(program, on: conversation, inputs: inputs, awaitsMessage: false) else {
            throw Problem.conflict("The request names the conversation \(conversation.id), which began without a flow.")
        }
        return try await history.run(id, for: user)
    }

    @Sendable private func answer(_ call: Call, _ user: Principal, _ input: FlowRunInput) async throws -> FlowRunReceipt
    {
        guard let conversation = try await history.run(call["id"], for: user).conversation else {
            throw Problem.conflict("The run's conversation was erased or deleted.")
        }
        let key = "\(call["id"])-\(input.id)"
        let message = try await channel.screen(
            NewMessage(input.text, from: "customer"), in: conversation, key: key, isSensitive: input.sensitive)
        let posted = try await call.services.cluster.client(for: user).postMessage(message, in: conversation, key: key)
        try await channel.didPost(posted.number, in: conversation, key: key)
        return FlowRunReceipt(message: posted.number)
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<FlowRun> {
        let filter = RunHistory.Filter(
            period: try QueryPeriod(call, defaultDays: 1_000), flow: call.query["flow"],
            version: call.query["version"].flatMap { Int($0) }, state: call.query["state"].flatMap(FlowRun.State.init),
            step: call.query["step"], conversation: call.query["conversation"])
        return try await history.runs(matching: filter, before: call.descendingCursor(), limit: call.limit, for: user)
    }

    @Sendable private func show(_ call: Call, _ user: Principal) async throws -> FlowRun {
        var run = try await history.run(call["id"], for: user)
        run.path = try await history.path(of: run.id)
        return run
    }

}

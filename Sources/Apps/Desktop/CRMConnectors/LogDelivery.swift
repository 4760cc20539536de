import AgentScripts
import Alerts
import AppCore
import DataActions
import Foundation
import JSONDocuments
import TandemSDK

/// Brings the CRM's record of one entry up to date. It is safe to repeat after a failure at any point.
struct LogDelivery {
    static let jobName = "crmConnectors.deliver"
    /// A CRM may finish a request after its reply was lost. A search proves nothing until this time has passed.
    private static let settleTime: TimeInterval = 120
    private static let longestBackOff: TimeInterval = 300
    /// The pause while a wrap-up is open or Tandem itself is unavailable. The wrap-up's event ends it sooner.
    private static let pollInterval: TimeInterval = 30
    /// After this many failures, about a minute, an outage raises an alert and an unclear response fails the entry.
    private static let alertAttempts = 6

    let entry: CRMEntry
    let connector: CRMConnector
    let services: Services

    private var store: LogStore { LogStore(services: services) }

    static func job(_ connectors: ConfigurationStore<CRMConnector>, _ services: Services) -> JobKind {
        JobKind(jobName, .atLeastOnce(attempts: 100), ownSlots: 8, timeLimit: 90, isInteractive: true) { job in
            do {
                guard let entry = try await LogStore(services: services).read(job.key),
                    let connector = try await connectors.document(entry.connector, in: services.database)
                else { return .done }
                return try await LogDelivery(entry: entry, connector: connector, services: services).run()
            } catch  where Problem(error).status > 500 {
                return .again(at: services.now + pollInterval)
            }
        }
    }

    private func run() async throws -> JobKind.Outcome {
        let id = entry.conversation
        let found = try await services.connectorClient.ifPresent { try await $0.conversation(id) }
        guard let conversation = found, !conversation.isErased,
            let segment = conversation.segments.first(where: { $0.id == entry.segment })
        else {
            try await store.delete(entry)
            return .done
        }
        if segment.wrapUpCode == nil {
            if segment.stateValue == .wrapUp { return .again(at: services.now + Self.pollInterval) }
            let due = entry.endedAt + TimeInterval(connector.wrapUpWaitSeconds)
            if due > services.now { return .again(at: due) }
        }
        let content = try await LogContent(entry, conversation, segment, services)
        guard content.version != entry.version else { return try await finish(content, record: entry.record) }
        do {
            return try await write(content, about: conversation)
        } catch let failure as DataActionFailure {
            return try await handle(failure)
        }
    }

    private func write(_ content: LogContent, about conversation: Conversation) async throws -> JobKind.Outcome {
        guard let find = connector.findEntry, let create = connector.createEntry else {
            return try await fail(.failed, "The connector has no actions that find and create an entry.")
        }
        let search = try await ContactSearch(connector, conversation, services)
        let contact = try await search.recordToLog()
        var inputs = content.inputs
        let about = [
            "contactId": contact?.id, "contactType": contact?.type, "phone": search.phone, "email": search.email,
        ]
        for (name, value) in about { inputs = inputs.setting(name, to: value.map(JSONValue.text)) }

        var stored = try await connector.run(find, inputs, services)
        var isCurrent = stored["isCurrent"]?.flag ?? false
        if Self.record(in: stored) == nil {
            // A user has deleted the record in the CRM.
            guard entry.loggedAt == nil else { return try await finish(content, record: nil) }
            if let time = entry.createAfter, time > services.now { return .again(at: time) }
            guard try await store.hold(entry, until: services.now + Self.settleTime) else { return .done }
            do {
                stored = try await connector.run(create, inputs, services)
            } catch let failure as DataActionFailure where !failure.mayHaveRun {
                try await store.hold(entry, until: nil)
                throw failure
            }
            isCurrent = stored["isCurrent"]?.flag ?? true
        }
        if !isCurrent, let update = connector.updateEntry {
            for output in stored.members ?? [] where output.value != .null {
                inputs = inputs.setting(output.name, to: output.value)
            }
            _ = try await connector.run(update, inputs, services)
        }
        return try await finish(content, record: Self.record(in: stored))
    }

    private static func record(in outputs: JSONValue) -> String? {
        outputs["id"]?.text?.nonBlank ?? outputs["id"]?.integer.map { String($0) }
    }

    private func finish(_ content: LogContent, record: String?) async throws -> JobKind.Outcome {
        if entry.state != .logged || entry.version != content.version {
            try await store.markLogged(entry, version: content.version, record: record)
        }
        return .done
    }

    private func handle(_ failure: DataActionFailure) async throws -> JobKind.Outcome {
        let isRefused = failure.failureClass == .item && (!failure.mayHaveRun || entry.attempts >= Self.alertAttempts)
        return try await fail(isRefused ? .failed : .pending, failure.message, pause: failure.retryAfter ?? 0)
    }

    private func fail(_ state: CRMEntry.State, _ cause: String, pause: Int = 0) async throws -> JobKind.Outcome {
        try await store.markFailure(entry, state, cause: cause)
        let attempts = entry.attempts + 1
        if state == .failed || attempts >= Self.alertAttempts {
            let advice = state == .failed ? "Correct the cause, then retry them." : "Tandem keeps them and retries."
            let alert = Alert(
                key: LogStore.alertKey(entry.connector, state.rawValue), severity: .warning,
                title: "\(connector.name) \(state == .failed ? "refuses" : "does not receive") log entries",
                detail: "\(cause) \(advice)", link: "/admin/crm-connectors/\(entry.connector)",
                audience: .permission(.manageCRMConnectors, division: connector.division))
            try await AlertInbox(services).raise(alert, in: services.database)
        }
        guard state == .pending else { return .done }
        let backOff = min(JobKind.backOff(attempt: attempts, jitter: .random(in: 0...1)), Self.longestBackOff)
        return .again(at: services.now + max(backOff, TimeInterval(pause)))
    }
}

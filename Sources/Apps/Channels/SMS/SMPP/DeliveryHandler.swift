import AppCore
import Channels
import Database

/// Commits a session's messages and receipts in order, and acknowledges each after its commit.
actor DeliveryHandler {
    /// The SMS centre may have stopped waiting by then. A temporary error makes it certain that a redelivery follows.
    private static let acknowledgementLimit = Duration.seconds(10)

    private let session: SMPPSession
    private let bind: Bind
    private let services: Services
    private let log: DeliveryLog
    private let checks: Loop
    /// Entries of the log whose acknowledgement is sent, but not known to have arrived.
    private var acknowledged: [String] = []

    init(_ session: SMPPSession, of bind: Bind, _ services: Services) {
        self.session = session
        self.bind = bind
        self.services = services
        log = DeliveryLog(services)
        checks = services.scheduler.loop("SMPP keep-alive", every: .seconds(1))
    }

    func receive() async throws {
        for await (pdu, arrival) in session.deliveries {
            try Task.checkCancellation()
            let (status, entry) = await commit(pdu)
            let isLate = entry != nil && ContinuousClock.now > arrival + Self.acknowledgementLimit
            try await session.write(pdu.response(isLate ? .temporaryError : status))
            if let entry, !isLate {
                acknowledged.append(entry)
                checks.wake()
            }
        }
    }

    /// Sends `enquire_link` regularly and after acknowledgements. Its response shows that the SMS centre has read them.
    func keepAlive() async throws {
        var last = ContinuousClock.now
        while await checks.next() {
            let interval = Duration.seconds(await bind.lowest { $0.keepAliveSeconds })
            let entries = acknowledged
            guard !entries.isEmpty || ContinuousClock.now >= last + interval else { continue }
            last = .now
            _ = try await session.request(.enquireLink)
            try await log.delete(entries, andOverdueOf: bind.numbers.map(\.id))
            acknowledged.removeFirst(entries.count)
        }
    }

    /// Returns the response's status, and the log's entry if the message has no id.
    private func commit(_ pdu: PDU) async -> (CommandStatus, entry: String?) {
        let numbers = await bind.numbers
        func refuse(_ status: CommandStatus, _ error: any Error) -> (CommandStatus, String?) {
            services.failures.report("an SMPP delivery was refused", error, ["account": "\(numbers[0].id)"])
            return (status, nil)
        }
        do {
            let message = try ShortMessage(pdu)
            if message.isReport {
                try await report(message, numbers)
                return (.ok, nil)
            }
            guard let number = numbers.first(where: { $0.document.has(message.destination) }) else {
                return refuse(
                    try await bind.isConfigured(message.destination) ? .temporaryError : .invalidDestination,
                    ChannelFailure.rejected("This bind has no number \(message.destination.text.debugDescription)."))
            }
            let entry = try await store(message, for: number, acknowledged: acknowledged)
            return (.ok, message.id == nil ? entry : nil)
        } catch {
            return refuse(error is MalformedPDU ? .permanentError : .temporaryError, error)
        }
    }

    private nonisolated func store(
        _ message: ShortMessage, for number: Bind.Number, acknowledged: [String]
    ) async throws -> String {
        let carrier = number.document.carrier
        let context = ChannelContext(number.document, id: number.id, services)
        return try await services.database.transaction { transaction in
            let (entry, isNew) = try await log.record(
                message, account: number.id, acknowledged: acknowledged, in: transaction)
            guard isNew else { return entry }
            try await FragmentStore(services: services).add(
                Fragment(message, standard: carrier.alphabet),
                from: message.source.normalized(country: carrier.country),
                fingerprint: message.id == nil ? nil : log.fingerprint(of: message, account: number.id),
                connectedAt: log.connectedAt, context, in: transaction)
            return entry
        }
    }

    /// A receipt that names none of the numbers, because the carrier has replaced the sender, is tried on all of them.
    private func report(_ message: ShortMessage, _ numbers: [Bind.Number]) async throws {
        let named = numbers.filter { $0.document.has(message.destination) || $0.document.has(message.source) }
        for (id, number) in named.isEmpty ? numbers : named {
            guard let receipt = DeliveryReceipt(message, notation: number.carrier.receiptIds) else { continue }
            try await ChannelContext(number, id: id, services).report(number.carrier.state(of: receipt), of: receipt.id)
        }
    }
}

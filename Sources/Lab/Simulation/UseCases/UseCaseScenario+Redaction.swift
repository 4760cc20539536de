internal import Cluster
internal import ContactCentre
internal import NodeLog
internal import Primitives
internal import Routing

extension UseCaseScenario {
    /// Two redactions race with each other and with new messages. Afterwards the key opens each message exactly once.
    func checkRedactionLosesNothingElse() async throws {
        guard await clients.awaitFormat(.v25) else { return }
        try await configure(queue)
        let id = try await create(request(key: "redacted")).id
        var posted: [UInt64] = []
        for _ in 1...4 { posted.append(try await post(in: id)) }
        let redacted = Array(posted.prefix(2))
        posted += try await clients.concurrently(4) { client in
            guard client < redacted.count else { return try await post(in: id) }
            _ = try await redact(redacted[client], in: id)
            return redacted[client]
        }
        try await end([id])
        // The simulator runs no driver, so a repetition finishes an interrupted copy.
        var transcript = try await redact(redacted[0], in: id)
        while transcript.resealing != nil {
            await clients.pause(upTo: .milliseconds(500))
            transcript = try await redact(redacted[0], in: id)
        }
        try require(posted.allSatisfy { $0 <= transcript.count }, "\(id) lost messages of \(posted)")
        let sealer = SimulatedSealer(world: clients.cluster.world)
        let judge = ArchiveChecker.Judge(entity: id.entity) { [transcript] entries in
            let messages = entries.reversed().compactMap { transcript.original(in: $0.content, by: sealer) }
            guard messages.map(\.number).elementsEqual(1...transcript.count) else {
                return "the key opens the messages \(messages.map(\.number)) of \(transcript.count)"
            }
            let hidden = messages.filter { $0.content.text == Redaction.placeholder }.map(\.number)
            return hidden == redacted ? nil : "the messages \(hidden) are redacted instead of \(redacted)"
        }
        clients.judges.append(judge)
    }

    private func post(in id: ConversationID) async throws -> UInt64 {
        try await clients.request { context in
            let reply = try await context.system.conversation(id).post(
                MessageContent(from: .customer, "said in \(name)"))
            guard case .posted(let number, _) = reply else { throw UseCaseClients.Violation(description: "\(reply)") }
            return number
        }
    }

    private func redact(_ number: UInt64, in id: ConversationID) async throws -> Transcript {
        try await clients.request(at: .v25) {
            try await Redactor($0.system).redact(.message(number), of: id).transcript
        }
    }
}

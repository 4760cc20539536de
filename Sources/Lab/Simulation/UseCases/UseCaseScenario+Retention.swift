internal import Cluster
internal import ContactCentre
internal import NodeLog
internal import Primitives
internal import Routing

/// Retention with periods of zero, while leaders change and nodes crash. It must delete only what is not held.
extension UseCaseScenario {
    private enum Mark: CaseIterable { case legalHold, protection, unmarked, sharedHold }

    /// A customer with an ended conversation, and their archive entries before retention.
    private struct Subject: Sendable {
        let mark: Mark
        let customer: CustomerID
        let conversation: ConversationID
        let messages: [ArchivedEntry]
        let journey: [ArchivedEntry]
    }

    func checkHoldsOutlastRetention() async throws {
        // With a lost node, a further crash could end a quorum.
        guard !clients.cluster.hasOutcasts, await clients.awaitFormat(.v25) else { return }
        try await configure(queue)
        let subjects = try await clients.concurrently(12) { try await subject($0, Mark.allCases[$0 % 4]) }
        let marked = subjects.filter { $0.mark != .unmarked }
        for subject in marked { try await setMark(of: subject, true) }
        try await expire(subjects.filter { $0.mark == .unmarked })
        for subject in marked.prefix(2) { try await setMark(of: subject, false) }
        try await expire(Array(marked.prefix(2)))
        for subject in marked.dropFirst(2) {
            _ = try await clients.request { try await view(subject.conversation, $0) }
            expectKept(subject.messages, of: subject.conversation.entity)
            if subject.mark != .protection { expectKept(subject.journey, of: subject.customer.entity) }
        }
    }

    private func subject(_ number: Int, _ mark: Mark) async throws -> Subject {
        let customer = CustomerID("\(name)-\(number)")
        let id = try await create(request(key: customer.key)).id
        // This message completes its part of the archive, which can then expire.
        let text = String(repeating: "x", count: clients.cluster.settings.archivePartBytes)
        _ = try await clients.request { context -> ConversationReply? in
            let shared = mark == .sharedHold ? [CustomerIdentifier(.handle, customer.key)].compactMap(\.self) : []
            for record in mark == .sharedHold ? [customer, twin(of: customer)] : [customer] {
                _ = try await context.system.customer(record).create(CustomerProfile(), identifiers: shared)
            }
            for one in shared where try await context.system.identifier(one).holders().count < 2 { return nil }
            _ = try await context.system.conversation(id).identify(as: customer)
            return try await context.system.conversation(id).post(MessageContent(from: .customer, text))
        }
        try await end([id])
        return try await clients.request { context in
            let messages = try await entries(of: id.entity, context)
            let journey = try await entries(of: customer.entity, context)
            if messages.isEmpty || journey.isEmpty { return nil }
            return Subject(mark: mark, customer: customer, conversation: id, messages: messages, journey: journey)
        }
    }

    /// A second record with the customer's handle.
    private func twin(of customer: CustomerID) -> CustomerID { CustomerID("\(customer.key)-twin") }

    private func setMark(of subject: Subject, _ isSet: Bool) async throws {
        try await clients.request(at: .v25) { context -> Void? in
            guard subject.mark != .protection else {
                let exists = try await context.system.conversation(subject.conversation).setProtection(isSet)
                return try require(exists, "\(subject.conversation) was deleted despite its protection")
            }
            let held = subject.mark == .sharedHold ? twin(of: subject.customer) : subject.customer
            let customer = context.system.customer(held)
            guard let view = try await customer.view() else { return nil }
            var profile = view.profile
            profile.legalHold = isSet ? LegalHold(reason: name, author: name, time: .zero) : nil
            let reply = try await customer.update(profile, identifiers: view.identifiers, ifRevision: view.revision)
            guard case .view = reply else { return nil }
            return ()
        }
    }

    /// Runs retention through random nodes, first with faults, until the subjects' data is gone.
    private func expire(_ subjects: [Subject]) async throws {
        for _ in 1...4 { try await runRetention(withFaults: true) }
        for subject in subjects {
            while try await !isDeleted(subject) { try await runRetention(withFaults: false) }
        }
    }

    private func runRetention(withFaults: Bool) async throws {
        let cluster = clients.cluster
        let periods = RetentionPeriods(endedEntities: .zero, archive: .zero)
        let node: NodeID = try await clients.request(at: .v25) { context in
            try await context.system.node.expireData(after: periods) {
                let permit = try await LegalHolds(context.system).permit(for: periods)
                if withFaults, clients.chance(300) { cluster.transferSome() }
                await clients.pause(upTo: .milliseconds(50))
                return permit
            }
            return context.system.node.id
        }
        if withFaults, clients.chance(400) { cluster.end(node, "a crash just after retention") }
        await clients.pause(upTo: .seconds(1))
    }

    private func isDeleted(_ subject: Subject) async throws -> Bool {
        // Only an evicted conversation is deleted, and some runs are too short for that.
        let isEvicted = clients.cluster.settings.history.evictAfter < .seconds(60)
        return try await clients.request { context in
            if isEvicted, try await context.system.conversation(subject.conversation).view() != nil { return false }
            return try await entries(of: subject.conversation.entity, context).isEmpty
        }
    }

    private func entries(of entity: EntityID, _ context: UseCaseContext) async throws -> [ArchivedEntry] {
        try await context.system.node.archivedByLeader(100, of: entity, before: .end)
    }

    private func expectKept(_ held: [ArchivedEntry], of entity: EntityID) {
        let judge = ArchiveChecker.Judge(entity: entity) { entries in
            held.allSatisfy { entries.contains($0) } ? nil : "retention has deleted held entries"
        }
        clients.judges.append(judge)
    }
}

internal import Cluster
internal import ContactCentre
internal import Primitives
internal import Routing

/// Sources that create and edit one typed work item at once, and a drain of its queue.
extension UseCaseScenario {
    func checkOneWorkItemPerTag() async throws {
        guard await clients.awaitFormat(.v24) else { return }
        let (target, workbin) = (QueueID("\(name)-target"), clients.chance(600) ? name : nil)
        try await configure(queue)
        try await configure(target)
        let results = try await clients.concurrently(3) { try await createItem(key: "source \($0)", in: workbin) }
        let (first, id) = (results[0].view, results[0].view.conversation.id)
        let isUnique = results.count { $0.isNew } == 1 && results.allSatisfy { $0.view.conversation.id == id }
        try require(isUnique, "one tag did not give exactly one item")
        _ = try await clients.concurrently(3) { try await raisePriority(of: first, key: "edit \($0)") }
        if workbin == nil {
            _ = try await clients.request(at: .v24) { try await $0.system.queue(queue).ticket(Ticket(id, 1)) }
        }
        try await drain(to: target, at: .v24)
        let after = try await clients.request(at: .v24) { context in
            try await context.system.workItem(id).view().flatMap { $0.conversation.isLeaving ? nil : $0 }
        }
        let work = after.conversation.work
        try require(work.routing.priority == 3, "three edits of \(id) had \(work.routing.priority) effects")
        try require(work.queue == target && after.item.workbin == workbin, "a drain misplaced \(id)")
        _ = try await clients.request(at: .v24) { context in
            _ = try await context.system.conversation(id).end(by: nil)
            return try await view(id, context).ended
        }
    }

    private func createItem(key: String, in workbin: String?) async throws -> (view: WorkItemView, isNew: Bool) {
        let item = NewWorkItem(
            work: NewConversation(queue: queue, media: .workitem),
            details: WorkItemDetails(worktype: name, closedStatus: "Closed"),
            status: WorkItemStatus("Open", category: .open), workbin: workbin, plan: WorkPlan(at: .zero), by: name)
        return try await clients.request(at: .v24) { context in
            try await WorkItemCreator(context, worktype: name, request(key: key, externalID: "tag")).create { _ in item
            }
        }
    }

    private func raisePriority(of seen: WorkItemView, key: String) async throws -> WorkItemView {
        let call = CallContext(key: RequestKey(scope: "\(name) \(key)", body: 0))
        return try await clients.request(at: .v24) { context in
            let editor = WorkItemEditor(context, item: seen.conversation.id, author: name, call: call)
            let outcome = try await editor.change(seen) { change, view, _ in
                change.priority = view.conversation.work.routing.priority + 1
            }
            return outcome.view
        }
    }
}

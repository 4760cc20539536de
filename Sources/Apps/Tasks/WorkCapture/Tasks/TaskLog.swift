import AppCore
import JSONDocuments

/// The routes that read captured tasks and resolve held ones.
struct TaskLog: Sendable {
    let intake: TaskIntake

    var routes: [Route] {
        let filters: [Schema.Field] = [
            .optional("capturePoint", .identifier), .optional("externalTag", .text(1...TaskShape.tagLimit)),
            .optional("state", .choice(CapturedTask.State.allCases.map(\.rawValue))),
            .optional("degraded", .choice(["true"]), "Only tasks with a failed look-up or table."),
            .optional("import", .identifier, "Only the rows of this import, in the file's order."),
        ]
        let itemReaders = Access<Principal>(.roles([.admin, .supervisor, .agent, .integration, .reporting])) {
            try await $0.principal()
        }
        return [
            Route(
                .get, "/captured-tasks", "List captured tasks, newest first", access: .permission(.captureTasks),
                query: filters + Route.paging, handler: list),
            Route(
                .get, "/captured-tasks/{id}", "Read a captured task", access: .permission(.captureTasks),
                handler: read),
            Route(
                .get, "/workitems/{id}/capture", "List the task from which a work item was captured, if any",
                access: itemReaders, handler: readOfItem),
            Route(
                .post, "/capture-points/{id}/held-tasks", "Retry, release or discard held tasks",
                access: .permission(.captureTasks), handler: resolve),
        ]
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<CapturedTask> {
        let filter = TaskStore.Filter(
            point: call.query["capturePoint"], tag: call.query["externalTag"],
            state: call.query["state"].flatMap(CapturedTask.State.init), onlyDegraded: call.query["degraded"] != nil,
            importID: call.query["import"])
        return try await intake.tasks.page(filter, cursor: call.descendingCursor(), limit: call.limit, for: user)
    }

    private func read(_ call: Call, _ user: Principal) async throws -> CapturedTask {
        guard let id = Int(call["id"]), let task = try await intake.tasks.find(id, for: user) else {
            throw Problem.notFound("such task")
        }
        return task
    }

    /// The cluster decides who may see the item.
    private func readOfItem(_ call: Call, _ user: Principal) async throws -> ItemList<CapturedTask> {
        _ = try await call.services.cluster.client(for: user).document(.workItem(call["id"]))
        return ItemList(try await intake.tasks.origin(ofItem: call["id"]))
    }

    private func resolve(_ call: Call, _ user: Principal, _ request: HeldTaskAction) async throws -> HeldTaskCount {
        _ = try await intake.point(call, user)
        return try await intake.tasks.resolveHeld(at: call["id"], request, as: user)
    }
}

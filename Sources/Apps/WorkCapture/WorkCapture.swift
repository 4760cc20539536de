import AppCore

/// Capture points, with their tasks and imports.
package enum WorkCapture: Feature {
    package static let name = "workCapture"
    package static let permissions = [Permission.readCapturePoints, .manageCapturePoints, .captureTasks]
    package static let migrations = [
        """
        CREATE TABLE capture_imports (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            batch text NOT NULL UNIQUE,
            point text NOT NULL,
            division text,
            name text NOT NULL,
            author text NOT NULL,
            columns json NOT NULL,
            delimiter text,
            received_at timestamptz NOT NULL
        );
        CREATE TABLE captured_tasks (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            batch text NOT NULL,
            line integer NOT NULL,
            point text NOT NULL,
            worktype text NOT NULL,
            division text,
            tag text NOT NULL,
            name text,
            state text NOT NULL DEFAULT 'pending',
            input json,
            notation json,
            fields json,
            steps json NOT NULL DEFAULT '[]',
            errors json NOT NULL DEFAULT '[]',
            ignored json NOT NULL DEFAULT '[]',
            is_degraded boolean NOT NULL DEFAULT false,
            is_acknowledged boolean NOT NULL DEFAULT false,
            is_released boolean NOT NULL DEFAULT false,
            conversation text,
            customer text,
            received_at timestamptz NOT NULL,
            due_at timestamptz NOT NULL
        );
        CREATE INDEX ON captured_tasks (batch, state, id);
        CREATE INDEX ON captured_tasks (point, id);
        CREATE INDEX ON captured_tasks (tag, worktype, state, id);
        CREATE INDEX ON captured_tasks (state, point) WHERE state <> 'created';
        CREATE INDEX ON captured_tasks (id) WHERE is_degraded;
        CREATE INDEX ON captured_tasks (conversation) WHERE conversation IS NOT NULL;
        CREATE INDEX ON captured_tasks (customer) WHERE customer IS NOT NULL;
        """
    ]

    package static func personalData(_ services: Services) -> (any PersonalData)? { TaskRetention() }

    package static func install(in registry: inout Registry, _ services: Services) async throws {
        let worker = TaskWorker(services)
        let intake = TaskIntake(points: worker.points, services: services)
        registry.add(worker.points)
        registry.routes += intake.routes + ImportRoutes(intake: intake).routes + TaskLog(intake: intake).routes
        registry.routes.append(CaptureTest.route(worker.actions))
        registry.jobs += [worker.job, TaskRetention.job(services)]
        try await services.jobs.schedule(TaskRetention.kind, key: "", at: services.now)
    }
}

extension Permission {
    static let readCapturePoints = Permission(
        "capturePoints.read", roles: [.admin, .supervisor, .integration, .rulesAuthor])
    static let manageCapturePoints = Permission("capturePoints.manage", roles: [.admin])
    static let captureTasks = Permission("tasks.capture", roles: [.admin, .supervisor, .integration])
}

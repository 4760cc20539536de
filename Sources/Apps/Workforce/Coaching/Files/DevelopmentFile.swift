import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import MessageStore
import Workforce

/// A document, picture, sound or video of a module or an appointment.
struct DevelopmentFile: APIModel {
    private static let (sizeLimit, jobName) = (50 << 20, "performance.discardFile")
    private static let transfers = TransferBudget(total: 400 << 20, perClient: 150 << 20)

    let id: String
    let name: String
    let contentType: String
    let size: Int

    static let routes = [
        Route(
            .post, "/development-files", "Upload a file for a learning module or a coaching appointment",
            access: .anyPermission([.manageLearning, .scheduleCoaching]),
            query: Attachments.uploadQuery, input: .bytes, statuses: [201]
        ) { call, user in
            let reservation = try transfers.reserve(sizeLimit, for: user.id)
            defer { withExtendedLifetime(reservation) {} }
            let (services, name, content) = (
                call.services, FileType.safeName(call.query["name"] ?? ""), try await call.bytes(limit: sizeLimit)
            )
            let file = DevelopmentFile(
                id: Signer.randomID(), name: name,
                contentType: try FileType.of(name: name, content: content, allowsMedia: true).contentType,
                size: content.count)
            try await services.database.transaction { transaction in
                try await transaction.query(
                    "INSERT INTO development_files VALUES (\(file.id), \(user.id), \(name), \(file.contentType), \(file.size))"
                )
                try await services.jobs.schedule(jobName, key: file.id, at: services.now + 86_400, in: transaction)
            }
            try await services.files.put(content, key: file.id)
            return file
        },
        Route(
            .get, "/development-files/{id}", "Read a file of a module or an appointment that you may see",
            access: .permission(.viewActivity), output: .bytes, statuses: [200, 206]
        ) { call, user in
            let (id, services) = (call["id"], call.services)
            let mayEdit: SQL = user.has(.manageLearning) ? "division IS NULL OR \(sql: user.ownDivisions)" : "false"
            let isReadable: SQL = """
                owner = \(user.id) OR EXISTS (SELECT FROM coaching_appointments WHERE \(id) = ANY(files) AND \(sql: Appointment.isVisible(to: user)))
                OR EXISTS (SELECT FROM configuration WHERE \(sql: isInModule(id))
                    AND (\(sql: mayEdit) OR configuration.id IN (SELECT module FROM learning_assignments WHERE agent = \(user.id))))
                """
            guard let file = try await all(where: "id = \(id) AND (\(sql: isReadable))", in: services.database).first
            else { throw Problem.notFound("such file") }
            let reservation = try transfers.reserve(file.size, for: user.id)
            guard let content = try await services.files.get(id) else { throw Problem.notFound("such file") }
            let part = range(in: call.request.headers[.range] ?? "", of: content.count)
            var response = Response(
                file: file.name, type: file.contentType,
                body: ResponseBody(part.map { Array(content[$0]) } ?? content, holding: reservation))
            response.headers[.acceptRanges] = "bytes"
            if let part {
                (response.status, response.headers[.contentRange]) = (
                    .partialContent, "bytes \(part.lowerBound)-\(part.upperBound)/\(content.count)"
                )
            }
            return response
        },
    ]

    /// Looks at each file weekly, and deletes it once nothing refers to it.
    static func discardJob(_ services: Services) -> JobKind {
        JobKind(jobName, .atLeastOnce(attempts: 100)) { job in
            let uses: SQL =
                "SELECT FROM coaching_appointments WHERE \(job.key) = ANY(files) UNION ALL SELECT FROM configuration WHERE \(sql: isInModule(job.key))"
            guard try await services.database.query(uses).isEmpty else { return .again(at: services.now + 7 * 86_400) }
            try await services.database.query("DELETE FROM development_files WHERE id = \(job.key)")
            try await services.files.delete(job.key)
            return .done
        }
    }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await database.query("SELECT * FROM development_files WHERE \(sql: condition) ORDER BY name").map {
            try Self(id: $0.get("id"), name: $0.get("name"), contentType: $0.get("content_type"), size: $0.get("size"))
        }
    }

    /// Reads the one range with a start that media players ask for. Any other is ignored, as RFC 9110 allows.
    private static func range(in header: String, of size: Int) -> ClosedRange<Int>? {
        guard let match = header.wholeMatch(of: #/bytes=([0-9]{1,12})-([0-9]{0,12})/#), let first = Int(match.1),
            case let last = min(Int(match.2) ?? size, size - 1), first <= last
        else { return nil }
        return first...last
    }

    private static func isInModule(_ id: String) -> SQL {
        "kind = \(LearningModule.info.path) AND jsonb_path_query_array(document::jsonb, '$.content[*].file') ? \(id)"
    }
}

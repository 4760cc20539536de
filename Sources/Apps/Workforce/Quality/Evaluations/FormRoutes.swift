import AppCore
import Database
import Foundation
import JSONDocuments

/// A published form, which never changes.
struct EvaluationFormVersion: APIModel {
    static let formRule = FieldRule(
        .named("PublishedEvaluationForm", EvaluationForm.schema.unwrapped),
        note: "With all options, and with weights that total 100.")
    static let rules = ["form": formRule]

    let version: Int
    let author: String
    let time: Date
    let form: EvaluationForm

    static func all(
        of id: String, where condition: SQL = "true", limit: Int = 1, in database: some SQLExecutor
    ) async throws -> [Self] {
        try await database.query(
            "SELECT * FROM evaluation_form_versions WHERE form = \(id) AND \(sql: condition) ORDER BY version DESC LIMIT \(limit)"
        ).map {
            try Self(
                version: $0.get("version"), author: $0.get("author"), time: $0.get("time"), form: $0.json("document"))
        }
    }
}

struct FormRoutes: Sendable {
    private struct Evaluator: APIModel {
        let id: String
        let name: String
    }

    let stores: QualityStores

    var routes: [Route] {
        let (path, review) = ("/evaluation-forms/{id}", Access.permission(.reviewQuality))
        return [
            Route(
                .post, "\(path)/publish", "Publish a form's draft as its next version",
                access: .permission(.manageQuality), handler: publish),
            Route(.get, "\(path)/versions", "List the newest 50 versions of a form", access: review) { call, user in
                _ = try await stores.forms.document(call["id"], for: user)
                return ItemList(
                    try await EvaluationFormVersion.all(of: call["id"], limit: 50, in: call.services.database))
            },
            Route(
                .get, "/evaluators", "List the users who may evaluate in your divisions", access: review,
                query: [Route.search] + Route.paging
            ) { call, user in
                let all = try await call.services.sessions.users(with: .evaluate).filter {
                    $0.seesAllDivisions || $0.divisions.contains(where: user.sees)
                }
                let found = all.filter {
                    $0.id > call.query["cursor"] ?? ""
                        && "\($0.id) \($0.name)".lowercased().contains(call.query["q"]?.lowercased().nonBlank ?? " ")
                }
                return ItemList(found.map { Evaluator(id: $0.id, name: $0.name) }, limit: call.limit, cursor: \.id)
            },
        ]
    }

    /// An unchanged draft gets no new version.
    @Sendable private func publish(_ call: Call, _ user: Principal) async throws -> EvaluationFormVersion {
        let (id, now, draft) = (call["id"], call.services.now, try await stores.forms.document(call["id"], for: user))
        try user.requireOwn(draft)
        return try await call.services.database.transaction { transaction in
            try await transaction.lock("evaluation-forms/\(id)")
            let (latest, form) = (try await EvaluationFormVersion.all(of: id, in: transaction).first, draft.completed)
            if let latest, try latest.form.json() == form.json() { return latest }
            let version = EvaluationFormVersion(
                version: (latest?.version ?? 0) + 1, author: user.name, time: now, form: form)
            try await transaction.query(
                "INSERT INTO evaluation_form_versions VALUES (\(id), \(version.version), \(form.json().encodedText), \(user.name), \(now))"
            )
            return version
        }
    }
}

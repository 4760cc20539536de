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
}

/// The table `evaluation_form_versions`.
struct FormVersionStore {
    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    /// An unchanged form gets no new version.
    static func publish(
        _ form: EvaluationForm, as id: String, by user: Principal, _ services: Services
    ) async throws -> EvaluationFormVersion {
        let now = services.now
        return try await services.database.transaction { transaction in
            try await transaction.lock("evaluation-forms/\(id)")
            let latest = try await Self(services, in: transaction).latest(of: id)
            if let latest, try latest.form.json() == form.json() { return latest }
            let version = EvaluationFormVersion(
                version: (latest?.version ?? 0) + 1, author: user.name, time: now, form: form)
            try await transaction.query(
                """
                INSERT INTO evaluation_form_versions
                VALUES (\(id), \(version.version), \(form.json().encodedText), \(user.name), \(now))
                """
            )
            return version
        }
    }

    func latest(of id: String) async throws -> EvaluationFormVersion? {
        try await rows("form = \(id)", limit: 1).first?.decode(EvaluationFormVersion.self)
    }

    func list(of id: String) async throws -> [EvaluationFormVersion] {
        try await rows("form = \(id)", limit: 50).decodeReadable(EvaluationFormVersion.self, key: "name", services)
    }

    func form(of evaluation: EvaluationSummary) async throws -> EvaluationForm {
        guard let row = try await rows("form = \(evaluation.form) AND version = \(evaluation.version)", limit: 1).first
        else { throw Problem.notFound("such form") }
        return try row.decode("form")
    }

    func deleteAll(of id: String) async throws {
        try await database.query("DELETE FROM evaluation_form_versions WHERE form = \(id)")
    }

    private func rows(_ condition: SQL, limit: Int) async throws -> [Row] {
        try await database.query(
            """
            SELECT form || '/' || version AS name, version, author, time, document AS form FROM evaluation_form_versions
            WHERE \(sql: condition) ORDER BY version DESC LIMIT \(limit)
            """
        )
    }
}

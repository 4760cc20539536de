import AppCore
import Campaigns
import Channels
import Database
import Foundation
import Hummingbird
import JSONDocuments
import TextAnalysis

struct SurveyResponse: APIModel {
    struct Answer: APIModel {
        static let schemaName = "SurveyAnswer"
        let question: String
        let answer: String
    }

    static let rules = [
        "omission": FieldRule(note: "Why no invitation was sent."),
        "delivery": FieldRule(note: "The result of the invitation's message."),
    ]

    let interaction: Int
    let conversation: String
    let queue: String
    let agent: String
    let form: String
    let formName: String
    let omission: String?
    var delivery: AttemptResult?
    let invitedAt: Date
    let expiresAt: Date
    let answeredAt: Date?
    let satisfaction: Int?
    let nps: Int?
    let answers: [Answer]

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        let rows = try await database.query(
            "SELECT *, coalesce(answers, '{}') AS given FROM surveys WHERE \(sql: condition)")
        let attempts =
            rows.isEmpty
            ? []
            : try await Attempt.all(
                where: "id = ANY(\(rows.compactMap { try $0.optional("message") } as [String]))", in: database)
        return try rows.map { row in
            let (form, given, message): (SurveyForm, [String: String], String?) = try (
                row.json("document"), row.json("given"), row.optional("message")
            )
            return try Self(
                interaction: row.get("interaction"), conversation: row.get("conversation"), queue: row.get("queue"),
                agent: row.get("agent"), form: row.get("form"),
                formName: form.name, omission: row.optional("omission"),
                delivery: attempts.first { $0.id == message }?.result, invitedAt: row.get("invited_at"),
                expiresAt: row.get("expires_at"), answeredAt: row.optional("answered_at"),
                satisfaction: row.optional("satisfaction"), nps: row.optional("nps"),
                answers: form.questions.compactMap { question in
                    given[question.id].map { Answer(question: question.text, answer: $0) }
                })
        }
    }
}

/// The customer's page, which needs no script, and the list of responses.
struct SurveyRoutes: Sendable {
    private static let (bodyLimit, textLimit) = (512 << 10, 2_000)

    let services: Services

    var routes: [Route] {
        let filters = ["queue", "agent", "form"]
        let query =
            filters.map { Schema.Field.optional($0, .identifier) } + [
                .optional("answered", .choice(["true", "false"]))
            ]
        return [
            Route(standard: .get, "/survey/{token}") { try await respond($0, isAnswer: false) },
            Route(standard: .post, "/survey/{token}") { try await respond($0, isAnswer: true) },
            Route(
                .get, "/survey-responses", "List invitations and responses, newest first",
                access: .permission(.reviewQuality), query: query + QueryPeriod.fields + Route.paging
            ) { call, user in
                var conditions: [SQL] = try [
                    user.visibleRows, QueryPeriod(call, defaultDays: 3_650).condition(on: "began"),
                    "interaction < \(call.descendingCursor())",
                ]
                conditions += filters.compactMap { name in call.query[name].map { "\(identifier: name) = \($0)" } }
                if let answered = call.query["answered"] {
                    conditions.append("(answered_at IS NOT NULL) = \(answered == "true")")
                }
                let items = try await SurveyResponse.all(
                    where: "\(sql: conditions.joined(" AND ")) ORDER BY interaction DESC LIMIT \(call.limit + 1)",
                    in: services.database)
                return ItemList(items, limit: call.limit) { "\($0.interaction)" }
            },
        ]
    }

    private func respond(_ call: Call, isAnswer: Bool) async throws -> Response {
        let isOwn: SQL = "token = \(call["token"].digest)"
        guard let row = try await services.database.query("SELECT * FROM surveys WHERE \(sql: isOwn)").first else {
            return Response(404, page: "This link is not valid", body: "<p>Check that the whole link was copied.</p>")
        }
        let used = Response(
            410, page: "This survey is closed", body: "<p>It has been answered already, or its link has expired.</p>")
        guard try row.optional("answered_at", as: Date.self) == nil, try row.get("expires_at") > services.now else {
            return used
        }
        let form: SurveyForm = try row.json("document")
        guard isAnswer else { return page(200, form, answers: [:], missing: []) }
        let given = try FormEncoding.parse(String(decoding: await call.bytes(limit: Self.bodyLimit), as: UTF8.self))
        var answers: [String: String] = [:]
        for question in form.questions {
            guard let text = given[question.id]?.nonBlank else { continue }
            answers[question.id] =
                question.type == .text
                ? Masking.masked(Words.cleaned(text, limit: Self.textLimit))
                : question.answers.first { $0.nonBlank == text }
        }
        let missing = form.questions.filter {
            answers[$0.id] == nil && ($0.required || given[$0.id]?.nonBlank != nil || answers.isEmpty)
        }.map(\.id)
        guard missing.isEmpty else { return page(422, form, answers: answers, missing: missing) }
        func score(_ type: SurveyForm.Question.Kind) -> String? {
            form.questions.first { $0.type == type }.flatMap { answers[$0.id] }
        }
        let stored = try await services.database.query(
            """
            UPDATE surveys SET answered_at = \(services.now), answers = \(JSONValue.object(answers.map { .init($0, .text($1)) }).encodedText),
                satisfaction = \(score(.satisfaction)), nps = \(score(.nps))
            WHERE \(sql: isOwn) AND answered_at IS NULL RETURNING 1
            """)
        return stored.isEmpty ? used : Response(200, page: form.thanks, body: "", language: form.language)
    }

    private func page(_ status: Int, _ form: SurveyForm, answers: [String: String], missing: [String]) -> Response {
        let fields = form.questions.map { question in
            let (name, required) = (question.id.htmlEscaped, question.required ? " required" : "")
            let choices = question.answers.map {
                "<label><input type=\"radio\" name=\"\(name)\" value=\"\($0.htmlEscaped)\"\(required)\(answers[question.id] == $0 ? " checked" : "")><span>\($0.htmlEscaped)</span></label>"
            }.joined()
            let ends =
                question.type == .nps ? ("Not at all likely", "Very likely") : ("Very dissatisfied", "Very satisfied")
            let input =
                switch question.type {
                case .text:
                    "<textarea name=\"\(name)\" aria-label=\"\(question.text.htmlEscaped)\" rows=\"4\" maxlength=\"\(Self.textLimit)\"\(required)>\(answers[question.id]?.htmlEscaped ?? "")</textarea>"
                case .choice: "<div class=\"choices\">\(choices)</div>"
                case .satisfaction, .nps:
                    "<div class=\"scale\">\(choices)</div><div class=\"ends\"><span>\((question.lowLabel ?? ends.0).htmlEscaped)</span><span>\((question.highLabel ?? ends.1).htmlEscaped)</span></div>"
                }
            let error = missing.contains(question.id) ? "<p role=\"alert\">Please answer this question.</p>" : ""
            return "<fieldset><legend>\(question.text.htmlEscaped)</legend>\(error)\(input)</fieldset>"
        }
        return Response(
            status, page: form.heading,
            body: "<form method=\"post\">\(fields.joined())<button>\(form.button.htmlEscaped)</button></form>",
            language: form.language)
    }
}

import AppCore
import Campaigns
import Channels
import Foundation
import Hummingbird
import JSONDocuments
import TextAnalysis

/// The customer's page, which needs no script, and the list of responses.
struct SurveyRoutes: Sendable {
    private static let bodyLimit = 512 << 10
    private static let textLimit = 2_000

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
                let filter = SurveyStore.Filter(
                    period: try QueryPeriod(call, defaultDays: 3_650), queue: call.query["queue"],
                    agent: call.query["agent"], form: call.query["form"],
                    isAnswered: call.query["answered"].map { $0 == "true" })
                return try await SurveyStore(services).page(
                    filter, for: user, before: call.descendingCursor(), limit: call.limit)
            },
        ]
    }

    private func respond(_ call: Call, isAnswer: Bool) async throws -> Response {
        let store = SurveyStore(services)
        guard let survey = try await store.find(token: call["token"]) else {
            return Response(404, page: "This link is not valid", body: "<p>Check that the whole link was copied.</p>")
        }
        let used = Response(
            410, page: "This survey is closed", body: "<p>It has been answered already, or its link has expired.</p>")
        guard survey.answeredAt == nil, survey.expiresAt > services.now else { return used }
        let form = survey.document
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
        let isStored = try await store.answer(
            token: call["token"], answers, satisfaction: score(.satisfaction), nps: score(.nps))
        return isStored ? Response(200, page: form.thanks, body: "", language: form.language) : used
    }

    private func page(_ status: Int, _ form: SurveyForm, answers: [String: String], missing: [String]) -> Response {
        let fields = form.questions.map { question in
            let name = question.id.htmlEscaped
            let required = question.required ? " required" : ""
            let choices = question.answers.map {
                "<label><input type=\"radio\" name=\"\(name)\" value=\"\($0.htmlEscaped)\"\(required)"
                    + "\(answers[question.id] == $0 ? " checked" : "")><span>\($0.htmlEscaped)</span></label>"
            }.joined()
            let ends =
                question.type == .nps ? ("Not at all likely", "Very likely") : ("Very dissatisfied", "Very satisfied")
            let input =
                switch question.type {
                case .text:
                    "<textarea name=\"\(name)\" aria-label=\"\(question.text.htmlEscaped)\" rows=\"4\" "
                        + "maxlength=\"\(Self.textLimit)\"\(required)>"
                        + "\(answers[question.id]?.htmlEscaped ?? "")</textarea>"
                case .choice: "<div class=\"choices\">\(choices)</div>"
                case .satisfaction, .nps:
                    "<div class=\"scale\">\(choices)</div><div class=\"ends\">"
                        + "<span>\((question.lowLabel ?? ends.0).htmlEscaped)</span>"
                        + "<span>\((question.highLabel ?? ends.1).htmlEscaped)</span></div>"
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

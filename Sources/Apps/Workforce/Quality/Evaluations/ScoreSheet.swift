import AppCore
import JSONDocuments

/// An evaluator's answers.
package struct ScoreSheet: APIModel {
    struct Answer: APIModel {
        static let schemaName = "EvaluationAnswer"
        static let rules = [
            "option": FieldRule(.integer(0...100), note: "The position of the answer, from 0."),
            "notApplicable": FieldRule(standard: false),
            "comment": FieldRule(.text(0...2_000)),
        ]
        var option: Int?
        var notApplicable = false
        var comment: String?
    }

    package static let rules = [
        "answers": FieldRule(note: "By question.", standard: [:], count: 0...1_000),
        "comment": FieldRule(.text(0...10_000)),
    ]

    var answers: [String: Answer] = [:]
    var comment: String?

    init() {}

    /// Returns the sheet with the card numbers in its comments masked.
    func masked(_ services: Services) async throws -> ScoreSheet {
        var sheet = self
        if let comment { sheet.comment = try await services.masked(comment) }
        for (question, answer) in answers {
            if let comment = answer.comment { sheet.answers[question]?.comment = try await services.masked(comment) }
        }
        return sheet
    }

    /// A sheet with the groups' default answers.
    init(starting form: EvaluationForm) {
        for group in form.groups where group.defaultAnswer != .empty {
            for question in group.questions {
                let best = question.options.indices.max { question.options[$0].value < question.options[$1].value }
                answers[question.id] =
                    group.defaultAnswer == .highest ? Answer(option: best) : Answer(notApplicable: true)
            }
        }
    }

    /// Returns the questions whose conditions are met. One that depends on a hidden question is hidden.
    func visibleQuestions(of form: EvaluationForm) -> Set<String> {
        form.questions.reduce(into: []) { visible, question in
            if let condition = question.visibleIf {
                guard visible.contains(condition.question), let option = answers[condition.question]?.option,
                    condition.options.contains(option)
                else { return }
            }
            visible.insert(question.id)
        }
    }

    /// - Parameter isFinal: also requires every visible question's comment, and its answer unless it may be omitted.
    package func problems(in form: EvaluationForm, isFinal: Bool, mayOmit: Set<String> = []) -> [FieldProblem] {
        let visible = visibleQuestions(of: form)
        let unknown = Set(answers.keys).subtracting(form.questions.map(\.id)).sorted().map {
            FieldProblem("/answers/\($0.pointerEscaped)", "is not a question of the form")
        }
        return unknown
            + form.questions.compactMap { question in
                let answer = answers[question.id] ?? Answer()
                let pointer = "/answers/\(question.id)"
                if answer.option ?? 0 >= question.options.count {
                    return FieldProblem("\(pointer)/option", "is not one of the question's answers")
                }
                if answer.notApplicable, !question.allowsNotApplicable || answer.option != nil {
                    return FieldProblem("\(pointer)/notApplicable", "is not allowed here")
                }
                guard isFinal, visible.contains(question.id), !answer.notApplicable else { return nil }
                if answer.option == nil {
                    return mayOmit.contains(question.id) ? nil : FieldProblem(pointer, "needs an answer")
                }
                return question.commentRequired && answer.comment?.allSatisfy(\.isWhitespace) != false
                    ? FieldProblem("\(pointer)/comment", "is required") : nil
            }
    }
}

/// The scores of a sheet, from 0 to 100.
package struct EvaluationScores: APIModel, Equatable {
    struct GroupScore: APIModel, Equatable {
        static let schemaName = "EvaluationGroupScore"
        let name: String
        let score: Double?
    }

    package static let rules = [
        "total": FieldRule(
            note: "Absent while no question counts. A group in which none counts leaves its weight to the others. "
                + "An automatic score has none unless half of its questions are answered, or a fatal one has failed.")
    ]

    package private(set) var total: Double?
    package private(set) var critical: Double?
    package let isFatal: Bool
    let groups: [GroupScore]

    /// - Parameter form: is completed, and has no problems with the sheet.
    package init(_ sheet: ScoreSheet, _ form: EvaluationForm) {
        let visible = sheet.visibleQuestions(of: form)
        func points(_ question: EvaluationForm.Question) -> Int? {
            visible.contains(question.id) ? sheet.answers[question.id]?.option.map { question.options[$0].value } : nil
        }
        func share(_ questions: [EvaluationForm.Question]) -> Double? {
            let most = questions.filter { points($0) != nil }.reduce(0) { $0 + ($1.options.map(\.value).max() ?? 0) }
            return most == 0 ? nil : 100 * Double(questions.compactMap(points).reduce(0, +)) / Double(most)
        }
        let counted = form.groups.compactMap { group in
            share(group.questions).map { (score: $0, weight: group.weight ?? 0) }
        }
        let weights = counted.map(\.weight).reduce(0, +)
        isFatal = form.questions.contains {
            $0.fatal && points($0) != nil && points($0) == $0.options.map(\.value).min()
        }
        total =
            isFatal ? 0 : weights == 0 ? nil : (counted.reduce(0) { $0 + $1.score * $1.weight } / weights).toHundredths
        critical = share(form.questions.filter(\.critical))?.toHundredths
        groups = form.groups.map { GroupScore(name: $0.name, score: share($0.questions)?.toHundredths) }
    }

    /// The scores of a sheet that may omit questions. Fewer than half of them say too little about the whole form, and
    /// give no total unless a fatal one has failed.
    init(_ sheet: ScoreSheet, _ form: EvaluationForm, findings: [String: Finding]?) {
        self.init(sheet, form)
        guard let findings, !isFatal else { return }
        let visible = sheet.visibleQuestions(of: form)
        let answered = visible.count { sheet.answers[$0].map { $0.option != nil || $0.notApplicable } ?? false }
        // A question is also left out while the one on which it depends has no answer.
        let undecided = form.questions.count { question in
            guard let earlier = question.visibleIf?.question, findings[question.id] != nil else { return false }
            return sheet.answers[earlier]?.option == nil && sheet.answers[earlier]?.notApplicable != true
        }
        guard 2 * answered < visible.count + undecided else { return }
        total = nil
        critical = nil
    }
}

extension Double {
    var toHundredths: Double { (self * 100).rounded() / 100 }
}

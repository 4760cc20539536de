import Reporting

/// The reports over evaluations, surveys and analysed transcripts.
enum QualityReports {
    static let form = ReportDimension("form", "Form", names: "evaluationForm", references: "evaluation-forms")
    static let surveyForm = ReportDimension("form", "Survey", names: "surveyForm", references: "survey-forms")
    static let evaluator = ReportDimension("evaluator", "Evaluator", names: "evaluator")
    static let topic = ReportDimension(
        "topic", "Topic", column: "topics", names: "topic", items: "topics", references: "topics")

    /// SQL for the name of the column `agent`.
    static let agentName = ReportDimension.agent.label(of: "agent")

    private static let common = ["division", "queue", "agent", "media"]

    private static func registerScreens() {
        func duration(_ id: String, _ title: String, _ note: String, of column: String) -> Metric {
            Metric(
                id, title, note,
                Measure("sum_\(column)", at: "began", if: "true", milliseconds: "1000.0 * \(column)::float8"))
        }
        let required = duration("screenTimeRequired", "Time to record", "Without pauses and wrap-up.", of: "required")
        let missing = duration("screenTimeMissing", "Time missing", "Of the time to record.", of: "missing")
        let metrics = [
            Metric(
                "screensRequired", "Required", "Parts of agents for which a policy asked for the screen.", if: "true"),
            Metric("screensMissing", "Missing", "Those that lack all or some of their video.", if: "missing > 0"),
            Metric(
                "screensWithoutMonitor", "Monitor missing", "Those in which a further monitor was not recorded.",
                if: "monitor_missing > 0"),
            required, missing,
            Metric("screenMissingRate", "Share missing", "Of the time to record.", missing, per: required),
        ]
        ReportView.register(
            ReportView(
                "screenRecordings", "Screen recordings",
                "Required and missing screen video, by the start of each part.",
                parts: [(FactSource("screen_coverage", .moments(interaction: nil), columns: common), metrics)],
                dimensions: [.agent, .queue, .mediaType, .division],
                defaultColumns: [
                    "screensRequired", "screensMissing", "screensWithoutMonitor", "screenTimeMissing",
                    "screenMissingRate",
                ]))
    }

    static func register() {
        registerScreens()
        let evaluations = FactSource(
            "evaluator_scores", .moments(interaction: nil), columns: common + ["evaluator", "form"])
        ReportView.register(
            ReportView(
                "evaluations", "Evaluations",
                "Released evaluations with their latest scores. Calibrations and automatic scores are left out.",
                parts: [(evaluations, ofEvaluations)],
                dimensions: [.agent, evaluator, form, .queue, .mediaType, .division],
                defaultColumns: ["released", "averageScore", "averageCriticalScore", "fatal", "disputed"],
                isForAgents: true))
        let automatic = FactSource("automatic_scores", .moments(interaction: nil), columns: common + ["form"])
        ReportView.register(
            ReportView(
                "automaticScores", "Automatic scores",
                "Scores by rules and models, with evaluators' corrections. Each counts when its interaction has ended.",
                parts: [(automatic, ofAutomaticScores)], dimensions: [.agent, form, .queue, .mediaType, .division],
                defaultColumns: [
                    "scored", "averageAutomaticScore", "questionsLeftOut", "fatal", "disputed", "corrected",
                ]))
        let surveys = FactSource("surveys", .moments(interaction: nil), columns: common + ["channel", "form"])
        ReportView.register(
            ReportView(
                "surveys", "Surveys", "Each survey counts at the start of its interaction.",
                parts: [(surveys, ofSurveys)],
                dimensions: [.queue, .agent, surveyForm, .mediaType, .channel, .division],
                defaultColumns: ["surveysSent", "surveysAnswered", "surveyResponseRate", "satisfaction", "nps"]))
        for view in ["queues", "agents"] { ReportView.extend(view, with: (surveys, ofSurveys)) }
        let interactions = FactSource(
            "quality_interactions", .moments(interaction: nil), columns: common + ["channel", "flow", "topics"])
        ReportView.register(
            ReportView(
                "analytics", "Topics and sentiment",
                "An interaction counts under each of its topics, and once in the total.",
                parts: [(interactions, ofTranscripts)],
                dimensions: [
                    topic, .agent, .queue, ReportDimension("flow", "Flow", references: "flows"), .mediaType, .channel,
                    .division,
                ],
                defaultColumns: ["analysed", "averageSentiment", "negative", "positive", "improving", "declining"]))
    }

    private static var ofEvaluations: [Metric] {
        let isReal = "calibration = '' AND released_at IS NOT NULL"
        let released = Metric(
            "released", "Evaluations", "Counted at their first release.", at: "released_at", if: isReal)
        let critical = Metric(
            "withCritical", "With critical questions", "Evaluations that have a critical score.", at: "released_at",
            if: "\(isReal) AND critical_score IS NOT NULL")
        return [
            Metric("assigned", "Assigned", "Counted at their assignment.", if: "calibration = ''"), released,
            average(
                "averageScore", "Average score", "From 0 to 100.", of: "score", at: "released_at", if: isReal,
                per: released), critical,
            average(
                "averageCriticalScore", "Average critical score", "Of the critical questions alone.",
                of: "critical_score", at: "released_at", if: isReal, per: critical),
            Metric(
                "fatal", "Fatal", "Evaluations with a failed fatal question.", at: "released_at",
                if: "\(isReal) AND is_fatal"),
            Metric(
                "disputed", "Disputed", "Evaluations whose agent has asked for a review.", at: "released_at",
                if: #"\#(isReal) AND history @> '[{"action": "dispute"}]'"#),
        ]
    }

    private static var ofAutomaticScores: [Metric] {
        let scored = Metric("scored", "Scored", "Parts of agents that have a score.", if: "score IS NOT NULL")
        return [
            scored,
            average(
                "averageAutomaticScore", "Average automatic score", "From 0 to 100, over the answered questions.",
                of: "score", if: "score IS NOT NULL", per: scored),
            average(
                "questionsLeftOut", "Questions left out", "The average number without an automatic answer.",
                of: "omitted", if: "score IS NOT NULL", per: scored),
            Metric(
                "unscored", "Without a score", "Parts for which too few questions were answered.",
                if: "released_at IS NOT NULL AND score IS NULL"),
            Metric("waiting", "Waiting", "Parts that wait for their transcript or a model.", if: "released_at IS NULL"),
            Metric("fatal", "Fatal", "Scores with a failed fatal question.", if: "is_fatal"),
            Metric(
                "disputed", "Disputed", "Scores whose agent has asked for a review.",
                if: #"history @> '[{"action": "dispute"}]'"#),
            Metric("corrected", "Reviewed", "Scores that an evaluator has confirmed or corrected.", if: "is_assisted"),
        ]
    }

    private static var ofSurveys: [Metric] {
        let sent = Metric(
            "surveysSent", "Surveys sent", "Invitations that were queued for sending.", if: "omission IS NULL")
        let answered = Metric(
            "surveysAnswered", "Surveys answered", "Invitations with a response.", if: "answered_at IS NOT NULL")
        let rated = Metric(
            "satisfactionAnswers", "Satisfaction answers", "Responses with a satisfaction rating.",
            if: "satisfaction IS NOT NULL")
        let scored = Metric(
            "npsAnswers", "NPS answers", "Responses with a recommendation score.", if: "nps IS NOT NULL")
        return [
            sent, answered,
            Metric(
                "surveyResponseRate", "Survey response rate", "The share of invitations with a response.", answered,
                per: sent), rated,
            average(
                "satisfaction", "Satisfaction", "The average rating, from 1 to 5.", of: "satisfaction",
                if: "satisfaction IS NOT NULL", per: rated), scored,
            average(
                "nps", "NPS", "The percentage who answered 9 or 10, less the percentage who answered 0 to 6.",
                of: "CASE WHEN nps >= 9 THEN 100 WHEN nps <= 6 THEN -100 ELSE 0 END", if: "nps IS NOT NULL", per: scored
            ),
        ]
    }

    private static var ofTranscripts: [Metric] {
        let scored = Metric(
            "withSentiment", "With sentiment", "Interactions in which the customer wrote or spoke English.",
            if: "sentiment IS NOT NULL")
        return [
            Metric(
                "analysed", "Interactions", "Ended interactions with an agent or a customer's message.",
                if: "NOT is_new"), scored,
            average(
                "averageSentiment", "Average sentiment", "From -100 to 100.", of: "sentiment",
                if: "sentiment IS NOT NULL", per: scored),
            Metric("negative", "Negative", "Interactions with a sentiment below 0.", if: "sentiment < 0"),
            Metric("positive", "Positive", "Interactions with a sentiment above 0.", if: "sentiment > 0"),
            Metric("improving", "Improving", "Interactions that ended better than they began.", if: "trend > 0"),
            Metric("declining", "Declining", "Interactions that ended worse than they began.", if: "trend < 0"),
        ]
    }

    private static func average(
        _ id: String, _ title: String, _ note: String, of value: String, at time: String = "began",
        if condition: String, per divisor: Metric
    ) -> Metric {
        let measure = Measure("sum_" + id.lowercased(), at: time, if: condition).summing(
            "(\(value))::float8", as: .number)
        return Metric(id, title, note, Metric(id, "Sum of the values", note, measure), per: divisor)
    }
}

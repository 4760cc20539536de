import Reporting

/// The reports over attempts. Each attempt counts at its start.
enum CampaignReports {
    static let campaign = ReportDimension(
        "campaign", "Campaign", names: "campaign", labels: ["": "Agentless (API)"], references: "campaigns")
    static let list = ReportDimension("list", "Contact list", names: "contactList", references: "contact-lists")

    private static let source = FactSource(
        "campaign_attempts", .moments(interaction: nil),
        columns: ["division", "campaign", "list", "queue", "agent", "channel", "mode", "code", "tag"])
    private static let isCall = "channel = 'voice'"
    private static let isMessage = "channel <> 'voice'"

    static func register() {
        let mode = ReportDimension("mode", "Dialing mode", choices: DialingSettings.Mode.allCases.map(\.rawValue))
        ReportView.register(
            ReportView(
                "campaignCalls", "Campaign calls", "Dials, contacts and abandons of the dialer.",
                parts: [(source, calls)],
                dimensions: [campaign, list, mode, .queue, .agent, .wrapUpCode, .division],
                defaultColumns: [
                    "dials", "contacts", "abandons", "contactRate", "abandonsPerDial", "abandonsPerContact", "blocked",
                ]))
        ReportView.register(
            ReportView(
                "notifications", "Notifications", "Messages of campaigns and of the API, which has no campaign.",
                parts: [(source, messages)],
                dimensions: [campaign, list, .channel, ReportDimension("tag", "Tag"), .queue, .division],
                defaultColumns: ["attempts", "accepted", "rejected", "delivered", "undelivered", "skipped"]))
        let attempt = "FROM campaign_attempts WHERE conversation = i.conversation LIMIT 1"
        ReportView.addInteractionColumn(
            "campaign", "Campaign",
            sql: "(SELECT \(campaign.label(of: "campaign")) \(attempt))")
        ReportView.addInteractionColumn(
            "campaignResult", "Campaign result",
            sql:
                """
                (SELECT nullif(upper(left(result, 1))
                    || lower(regexp_replace(substr(result, 2), '([A-Z])', ' \\1', 'g')), '') \(attempt))
                """
        )
        ReportView.addInteractionFilter(
            ReportDimension("campaign", "Campaign", column: "(SELECT campaign \(attempt))", references: "campaigns"))
        ReportView.addInteractionFilter(
            ReportDimension(
                "origin", "Sent by",
                column: "(SELECT CASE mode WHEN 'api' THEN 'agentless' ELSE 'campaign' END \(attempt))",
                choices: ["campaign", "agentless"]))
    }

    private static var calls: [Metric] {
        let dials = Metric("dials", "Dials", "Calls placed.", if: "\(isCall) AND is_placed")
        let contacts = Metric(
            "contacts", "Contacts", "Calls that a person answered, including abandoned ones.",
            if: "(\(AttemptResult.sql(AttemptResult.liveAnswers)) OR counts_as_person IS TRUE)")
        let abandons = Metric(
            "abandons", "Abandons", "Contacts who got no agent in time.",
            if: "(result = 'abandoned' OR counts_as_person IS TRUE)")
        func seconds(_ id: String, _ title: String, _ note: String, _ value: String) -> Metric {
            Metric(
                id, title, note,
                Measure(
                    id.lowercased(), at: "began", if: "\(isCall) AND \(value) IS NOT NULL",
                    milliseconds: "1000 * \(value)"))
        }
        let toFlow = seconds(
            "flowDelaySeconds", "Time to flow", "From the answer to the start of the message or the flow.",
            "date_part('epoch', flow_at - answered_at)")
        let flows = Metric(
            "flowCalls", "Calls with a flow", "Calls that got a message or a flow.", if: "flow_at IS NOT NULL")
        return [
            dials, contacts, abandons,
            Metric("contactRate", "Contact rate", "The share of calls that a person answered.", contacts, per: dials),
            Metric(
                "abandonsPerDial", "Abandons per dial", "The share of all calls that was abandoned.", abandons,
                per: dials),
            Metric(
                "abandonsPerContact", "Abandon rate",
                "The share of contacts that was abandoned. The cap applies to it.", abandons, per: contacts),
            count("machines", "Machines", "Calls that a machine answered.", [.machine]),
            count(
                "noAnswers", "No answer", "Calls that rang out, were cancelled, or ended during the machine detection.",
                [.noAnswer, .cancelled, .hungUp]),
            count("busy", "Busy", "Calls to a busy number.", [.busy]),
            count("badNumbers", "Bad numbers", "Calls to a number that does not exist.", [.badNumber]),
            count(
                "failedCalls", "Failed", "Calls that failed, or whose result is unknown.", [.failed, .unknown],
                on: isCall),
            count("optOuts", "Opt-outs", "Contacts who opted out during the call.", [.optOut]),
            count(
                "blocked", "Blocked", "Contacts skipped for a do-not-contact list or the suppression list.",
                [.doNotContact, .optedOut], on: isCall),
            seconds("talkSeconds", "Talk time", "Including hold and previews.", "talk_seconds"),
            seconds("wrapUpSeconds", "Wrap-up time", "After-contact work.", "wrap_up_seconds"), flows, toFlow,
            Metric(
                "averageFlowDelaySeconds", "Average time to flow",
                "From the answer to the start of the message or the flow.", toFlow, per: flows),
        ]
    }

    private static var messages: [Metric] {
        let accepted = AttemptResult.acceptedMessages
        let rejected: [AttemptResult] = [.rejected, .optedOut]
        let skipped: [AttemptResult] = [
            .doNotContact, .uncallable, .rule, .noAddress, .unknownTimeZone, .missingValue, .tooLong, .noConsent,
            .duplicate,
        ]
        return [
            count(
                "attempts", "Attempts", "Accepted, rejected and unknown messages. A long SMS counts once.",
                accepted + rejected + [.unknown], on: isMessage),
            count("accepted", "Accepted", "Messages that the provider or the mail server took.", accepted),
            count(
                "rejected", "Rejected",
                "Messages that the provider refused, or whose recipient is on the suppression list.", rejected,
                on: isMessage),
            count("delivered", "Delivered", "Accepted messages with a receipt.", [.delivered, .read]),
            count("read", "Read", "Delivered WhatsApp messages with a read receipt.", [.read]),
            count(
                "undelivered", "Undelivered", "Accepted messages that failed later, or bounced.",
                [.undelivered, .limited]),
            count(
                "unknown", "Unknown", "Messages that were interrupted, and were not repeated.", [.unknown],
                on: isMessage),
            count(
                "skipped", "Skipped", "Contacts left out for a do-not-contact list, a rule or a missing value.",
                skipped, on: isMessage),
        ]
    }

    private static func count(
        _ id: String, _ title: String, _ note: String, _ results: [AttemptResult], on channel: String = "true"
    ) -> Metric {
        Metric(id, title, note, if: "\(channel) AND \(AttemptResult.sql(results))")
    }
}

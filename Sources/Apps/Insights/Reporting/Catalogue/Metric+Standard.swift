import Foundation

/// The metrics of the standard views, as section 10 of docs/design/routing-semantics.md defines them.
extension Metric {
    static let ofQueues = ofWaits + ofHandling + ofHandOffs
    static let ofAgents = ofOffers + ofHandling + ofHandOffs
    static let ofStatuses = ofRoutingStatuses + presences.map(time)
    static let requests = started.named("requests", "Requests", "Conversations and work items that started.")
    static let conversations = started.named(
        "conversations", "Conversations",
        "Conversations that started or reopened. A campaign's message is none, but a reply to it is.")
    static let ofRequests: [Metric] = [
        offered, declined.named("rejected", "Rejected", "Offers that an agent rejected. One request can have several."),
        unanswered, abandoned, averageSpeedOfAnswerSeconds, longestWaitSeconds, handled, averageHandleSeconds,
        holdSeconds.named("parkedSeconds", "Parked time", "Time for which handled work was parked or on hold."),
    ]
    static let acceptedRequests = accepted.named("accepted", "Accepted", "Offers that an agent accepted.")
    private static let ofWaits: [Metric] = [
        offered, answered, abandoned, abandonRate, serviceLevel, averageSpeedOfAnswerSeconds, longestWaitSeconds,
        waitSeconds, answeredInTarget, leftQueue, rated, shortAbandons, abandonedWithoutOffer, abandonedAfterOffer,
        abandonSeconds, averageAbandonSeconds, flowOuts, notReplied,
    ]
    private static let ofOffers: [Metric] = [
        alerted, accepted, acceptedPromptly, acceptedLate, promptRate, lateRate, alertSeconds, averageAlertSeconds,
    ]
    static let ofHandling: [Metric] = [
        handled, handleSeconds, averageHandleSeconds, talkSeconds, averageTalkSeconds, holdSeconds, averageHoldSeconds,
        afterContactWorkSeconds, averageAfterContactWorkSeconds, handledAgain,
    ]
    private static let ofHandOffs: [Metric] = [transfers, transferRate, consults, declined, unanswered]
    static let ofOutcomes: [Metric] = [
        started, ended, durationSeconds, averageDurationSeconds, longInteractions, reopened, dormantSeconds,
        averageDormantSeconds,
    ]
    private static let ofRoutingStatuses: [Metric] = [
        occupancy, signedInSeconds, onQueueSeconds, occupiedSeconds, idleSeconds, notRespondingSeconds, offQueueSeconds,
    ]
    private static let presences = ["available", "busy", "away", "break", "meal", "meeting", "training"]
    static let isShortAbandon = "outcome = 'abandoned' AND wait < 5000"
    static let isAnswered = "outcome = 'answered' AND unreplied IS NULL"
    /// The end of the customer's wait for an agent, whether or not a reply followed.
    static let acceptanceTime = "coalesce(taken, exited)"
    private static let isConversation = "unprompted IS NULL"

    // MARK: Waits

    private static let offered = Metric(
        "offered", "Offered", "Entries into the queue, including overflows, moves and transfers to a queue.",
        Measure("offered", at: "offered"))
    private static let answered = Metric(
        "answered", "Answered", "Calls and tasks that an agent accepted, and written work that got a reply.",
        Measure("answered", at: "exited", if: isAnswered))
    private static let abandoned = Metric(
        "abandoned", "Abandoned", "Customers who gave up before an answer.",
        Measure("abandoned", at: "exited", if: "outcome = 'abandoned'"))
    private static let abandonRate = Metric(
        "abandonRate", "Abandon rate", "The share of ended waits in which the customer gave up.", abandoned,
        per: leftQueue)
    private static let serviceLevel = Metric(
        "serviceLevel", "Service level",
        "The share of ended waits that were answered within the queue's target. Short abandons are left out.",
        answeredInTarget, per: rated)
    private static let averageSpeedOfAnswerSeconds = Metric(
        "averageSpeedOfAnswerSeconds", "Average speed of answer", "The average wait of answered entries.", waitSeconds,
        per: answered)
    private static let longestWaitSeconds = Metric(
        "longestWaitSeconds", "Longest wait", "The longest wait of an answered or abandoned entry.",
        Measure(
            "longest_wait_ms", at: "exited", if: "(outcome = 'abandoned' OR \(isAnswered))", milliseconds: "wait",
            isMaximum: true))
    private static let waitSeconds = Metric(
        "waitSeconds", "Wait before answer", "The total time from entering the queue to the answer.",
        Measure("wait_ms", at: "exited", if: isAnswered, milliseconds: "wait"))
    private static let answeredInTarget = Metric(
        "answeredInTarget", "Answered in target", "Entries that were answered within the queue's target time.",
        Measure("answered_in_target", at: "exited", if: "\(isAnswered) AND wait <= target"))
    private static let leftQueue = Metric(
        "leftQueue", "Left the queue",
        "Waits that ended in any way: answered, abandoned, overflowed, moved, cancelled or without a reply.",
        Measure("left_queue", at: "exited"))
    private static let rated = Metric(
        "rated", "Left the queue less short abandons",
        "Ended waits other than short abandons, in media that have a target.",
        Measure("rated", at: "exited", if: "target IS NOT NULL AND NOT (\(isShortAbandon))"))
    private static let shortAbandons = Metric(
        "shortAbandons", "Short abandons", "Customers who gave up in under 5 seconds.",
        Measure("short_abandons", at: "exited", if: isShortAbandon))
    private static let abandonedWithoutOffer = Metric(
        "abandonedWithoutOffer", "Abandoned without offer", "Customers who gave up before any suitable agent was free.",
        Measure("abandoned_without_offer", at: "exited", if: "outcome = 'abandoned' AND attempt = 0"))
    private static let abandonedAfterOffer = Metric(
        "abandonedAfterOffer", "Abandoned after offer",
        "Customers who gave up while an offer rang, or after one had failed.",
        Measure("abandoned_after_offer", at: "exited", if: "outcome = 'abandoned' AND attempt > 0"))
    private static let abandonSeconds = Metric(
        "abandonSeconds", "Wait before abandon", "The total wait of the customers who gave up.",
        Measure("abandon_ms", at: "exited", if: "outcome = 'abandoned'", milliseconds: "wait"))
    private static let averageAbandonSeconds = Metric(
        "averageAbandonSeconds", "Average time to abandon", "The average wait of the customers who gave up.",
        abandonSeconds, per: abandoned)
    private static let notReplied = Metric(
        "notReplied", "Left without a reply",
        "Written work that an agent accepted, and that ended or went to a queue without a reply.",
        Measure("not_replied", at: "exited", if: "unreplied"))
    private static let flowOuts = Metric(
        "flowOuts", "Flow-outs", "Entries to which an overflow rule applied.", Measure("flow_outs", at: "overflowed"))

    // MARK: Offers

    private static let alerted = Metric(
        "alerted", "Offers",
        "Offers that rang at the agent. A consult counts only if the agent took the customer over.",
        Measure("alerted", at: "alerted", if: "counted"))
    private static let accepted = Metric(
        "accepted", "Accepted", "Offers that the agent accepted.",
        Measure("accepted", at: acceptanceTime, if: "outcome = 'answered'"))
    private static let acceptedPromptly = Metric(
        "acceptedPromptly", "Accepted promptly", "Offers that were accepted within 10 seconds.",
        Measure("accepted_promptly", at: acceptanceTime, if: "outcome = 'answered' AND ring <= 10000"))
    private static let acceptedLate = Metric(
        "acceptedLate", "Accepted late", "Offers that were accepted after more than 10 seconds.",
        Measure("accepted_late", at: acceptanceTime, if: "outcome = 'answered' AND ring > 10000"))
    private static let promptRate = Metric(
        "promptRate", "Prompt rate", "The share of accepted offers that were accepted within 10 seconds.",
        acceptedPromptly, per: accepted)
    private static let lateRate = Metric(
        "lateRate", "Late rate", "The share of accepted offers that rang for more than 10 seconds.", acceptedLate,
        per: accepted)
    private static let alertSeconds = Metric(
        "alertSeconds", "Time to accept", "The total time that accepted offers rang.",
        Measure("alert_ms", at: acceptanceTime, if: "outcome = 'answered'", milliseconds: "ring"))
    private static let averageAlertSeconds = Metric(
        "averageAlertSeconds", "Average time to accept", "The average time that an accepted offer rang.", alertSeconds,
        per: accepted)

    // MARK: Handling

    private static let handled = Metric(
        "handled", "Handled", "Agents' parts in interactions that are finished, including after-contact work.",
        Measure("handled", at: "handled"))
    private static let handledAgain = Metric(
        "handledAgain", "Handled again",
        "Handled parts in which a snoozed or reopened conversation was back with an agent who had had it before.",
        Measure("handled_again", at: "handled", if: "repeated"))
    private static let handleSeconds = Metric(
        "handleSeconds", "Handle time", "Talk, hold and after-contact work of the handled parts.",
        Measure("handle_ms", at: "handled", milliseconds: "talk + hold + wrapup"))
    private static let averageHandleSeconds = Metric(
        "averageHandleSeconds", "Average handle time", "Talk, hold and after-contact work for each handled part.",
        handleSeconds, per: handled)
    private static let talkSeconds = Metric(
        "talkSeconds", "Talk time", "Time with the customer, in any medium.",
        Measure("talk_ms", at: "handled", milliseconds: "talk"))
    private static let averageTalkSeconds = Metric(
        "averageTalkSeconds", "Average talk time", "Time with the customer for each handled part.", talkSeconds,
        per: handled)
    private static let holdSeconds = Metric(
        "holdSeconds", "Hold time", "Time for which the customer was on hold.",
        Measure("hold_ms", at: "handled", milliseconds: "hold"))
    private static let averageHoldSeconds = Metric(
        "averageHoldSeconds", "Average hold time", "Time on hold for each handled part.", holdSeconds, per: handled)
    private static let afterContactWorkSeconds = Metric(
        "afterContactWorkSeconds", "After-contact work", "Time from the end of the contact to the end of its wrap-up.",
        Measure("after_contact_work_ms", at: "handled", milliseconds: "wrapup"))
    private static let averageAfterContactWorkSeconds = Metric(
        "averageAfterContactWorkSeconds", "Average after-contact work", "After-contact work for each handled part.",
        afterContactWorkSeconds, per: handled)

    // MARK: Transfers and failed offers

    private static let transfers = Metric(
        "transfers", "Transferred",
        "Interactions that left their agent without ending, also because the agent was disconnected or disabled.",
        Measure("transfers", at: "ended", if: "transferred"))
    private static let transferRate = Metric(
        "transferRate", "Transfer rate", "The share of handled parts that ended in a transfer.", transfers, per: handled
    )
    private static let consults = Metric(
        "consults", "Consults taken", "Finished consults, counted for the consulted queue and agent.",
        Measure("consults", at: "ended", if: "role = 'consult' AND outcome = 'answered'"))
    private static let declined = Metric(
        "declined", "Declined", "Offers that an agent declined. One entry can have several.",
        Measure("declined", at: "ended", if: "counted AND outcome = 'declined'"))
    private static let unanswered = Metric(
        "unanswered", "Unanswered", "Offers that rang out. One entry can have several.",
        Measure("unanswered", at: "ended", if: "counted AND outcome = 'unanswered'"))

    // MARK: Whole interactions

    private static let started = Metric(
        "started", "Started",
        "Interactions that started, in self-service or in a queue, without campaigns' unanswered contacts.",
        Measure("started", at: "began", if: isConversation))
    private static let ended = Metric(
        "ended", "Ended", "Interactions that ended.", Measure("ended", at: "ended", if: isConversation))
    private static let durationSeconds = Metric(
        "durationSeconds", "Duration", "The total time from start to end of the ended interactions.",
        Measure(
            "duration_ms", at: "ended", if: isConversation,
            milliseconds: "round(1000 * date_part('epoch', ended - began))"))
    private static let averageDurationSeconds = Metric(
        "averageDurationSeconds", "Average duration", "The average time from start to end.", durationSeconds, per: ended
    )
    private static let longInteractions = Metric(
        "longInteractions", "Over an hour", "Ended interactions that lasted more than an hour.",
        Measure("long_interactions", at: "ended", if: "\(isConversation) AND ended - began > interval '1 hour'"))
    private static let reopened = Metric(
        "reopened", "Reopened", "Interactions in which a customer returned to an ended thread.",
        Measure("reopened", at: "began", if: "dormant IS NOT NULL"))
    private static let dormantSeconds = Metric(
        "dormantSeconds", "Dormant time", "The total time for which reopened threads had been ended.",
        Measure("dormant_ms", at: "began", if: "dormant IS NOT NULL", milliseconds: "dormant"))
    private static let averageDormantSeconds = Metric(
        "averageDormantSeconds", "Average dormant time", "The average time before a customer returned to a thread.",
        dormantSeconds, per: reopened)

    // MARK: Time in status

    private static let occupancy = Metric(
        "occupancy", "Occupancy", "The share of time on queue with a contact or after-contact work.", occupiedSeconds,
        per: onQueueSeconds)
    private static let signedInSeconds = Metric(
        "signedInSeconds", "Signed in", "Time with any presence but offline.",
        Measure("signed_in_ms", at: "quarter", if: "presence <> 'offline'", milliseconds: "duration"))
    private static let onQueueSeconds = Metric(
        "onQueueSeconds", "On queue", "Time on queue and responding, or at work.",
        Measure(
            "on_queue_ms", at: "quarter", if: "busy OR status NOT IN ('offQueue', 'notResponding')",
            milliseconds: "duration"))
    private static let occupiedSeconds = Metric(
        "occupiedSeconds", "Occupied",
        "Time with a contact or after-contact work. Parallel contacts count once, and parked ones not at all.",
        Measure("occupied_ms", at: "quarter", if: "busy", milliseconds: "duration"))
    private static let idleSeconds = Metric(
        "idleSeconds", "Idle", "Time on queue without work or a ringing offer.",
        Measure("idle_ms", at: "quarter", if: "status = 'idle'", milliseconds: "duration"))
    private static let notRespondingSeconds = Metric(
        "notRespondingSeconds", "Not responding", "Time without offers because one rang out.",
        Measure("not_responding_ms", at: "quarter", if: "status = 'notResponding'", milliseconds: "duration"))
    private static let offQueueSeconds = Metric(
        "offQueueSeconds", "Off queue", "Time signed in, off queue and without work.",
        Measure("off_queue_ms", at: "quarter", if: "status = 'offQueue' AND NOT busy", milliseconds: "duration"))

    private static func time(in presence: String) -> Metric {
        Metric(
            "\(presence)Seconds", presence.capitalized, "Time with the presence \(presence).",
            Measure("\(presence)_ms", at: "quarter", if: "presence = '\(presence)'", milliseconds: "duration"))
    }
}

import AppCore
import Foundation
import JSONDocuments

/// Everything that agents have entered and done in the scripts of one conversation.
struct ScriptState: APIModel {
    /// The script that was used last.
    var script: String?
    /// The queue in which an agent opened that script in place of the queue's own.
    var launchedIn: String?
    /// The pages that buttons have led to in that script, ending with the present one.
    var trail: [String] = []
    /// Scripts share the fields that have the same name.
    var fields: [String: String] = [:]
    /// The latest call of each button.
    var calls: [ScriptCall] = []
    /// The id of the contact that an agent chose among several.
    var contact: String?
    /// The attributes that name the record or matches which a CRM connector has found.
    var found: [String: String]?
    /// The customer whose unverified identifiers that search has used; empty if they matched none.
    var claimedCustomer: String?
    /// The id of the record that an agent has named.
    var namedRecord: String?
}

struct ScriptCall: APIModel {
    enum Status: String, Choice {
        case running, succeeded, failed, unknown
        /// Succeeded before the script was restarted.
        case cleared
    }

    /// Well above the longest time limit of a data action. A call that still runs by then was interrupted.
    private static let timeLimit: TimeInterval = 45
    static let rules = ["outputs": FieldRule(note: "A JSON object.")]

    let button: String
    let action: String
    /// Counts the button's calls, from 1.
    let number: Int
    let isSafeToRepeat: Bool
    let startedAt: Date
    var status = Status.running
    var outputs: String?
    var failure: String?
    /// Present if the action is a flow that takes a payment.
    var payment: ScriptPayment?

    func isOverdue(at now: Date) -> Bool { now > startedAt + Self.timeLimit }

    /// A payment takes as long as the caller does.
    func status(at now: Date) -> Status {
        status == .running && payment == nil && isOverdue(at: now) ? .unknown : status
    }

    var needsConfirmation: Bool { !isSafeToRepeat && status != .failed }

    func belongs(to block: ScriptBlock) -> Bool {
        button == block.name && action == (payment == nil ? block.action : block.payment)
    }
}

/// An agent's changes to a page, and at most one move or press.
struct ScriptStep: APIModel {
    enum Move: String, Choice {
        case back, restart
    }

    static let rules = [
        "page": FieldRule(
            .identifier, note: "The page that the agent sees. If it is out of date, only the values apply."),
        "values": FieldRule(.text(0...2_000), note: "The fields that have changed.", standard: [:], count: 0...40),
        "button": FieldRule(.text(1...64)),
        "calls": FieldRule(note: "As the button showed it. If it is out of date, no action is called.", standard: 0),
        "confirmed": FieldRule(note: "Repeats an action that is not safe to repeat.", standard: false),
        "quote": FieldRule(note: "Starts a payment. A press without it returns the quote for the agent to confirm."),
    ]

    let page: String
    let values: [String: String]
    let move: Move?
    let button: String?
    let calls: Int
    let confirmed: Bool
    let quote: PaymentQuote?

    func problems() -> [FieldProblem] { move == nil || button == nil ? [] : [FieldProblem("/move", "excludes button")] }
}

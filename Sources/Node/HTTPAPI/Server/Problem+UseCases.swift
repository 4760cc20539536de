import ContactCentre
import Routing

/// The responses to the errors of use cases.
extension Problem {
    /// The most interactions that the response to an incomplete drain names.
    private static let obstacleLimit = 5

    /// Returns nil if the error does not come from a use case.
    init?(useCase error: any Error) {
        switch error {
        case let refusal as ConversationCreator.Refusal: self.init(refusal)
        case let refusal as Supervision.Refusal: self.init(refusal)
        case let refusal as WorkItemEditor.Refusal: self.init(refusal)
        case let refusal as RuleRefusal: self.init(refusal)
        case let refusal as QueueRemoval.Refusal: self.init(refusal)
        case let refusal as QueueDrain.Refusal: self.init(refusal)
        case let interruption as QueueDrain.Interruption: self.init(interruption)
        case let error as LegalHolds.UnlistedHolders: self = .notExecuted(error.description)
        default: return nil
        }
    }

    init(_ refusal: ConversationCreator.Refusal) {
        switch refusal {
        case .notACallback(let id):
            let path = "\(Route.base)/conversations/\(id)/callback"
            self = .conflict("\(id) has this name already and is no callback: POST \(path) makes it one")
        case .numberTaken(let number, let queue, let other):
            self = .conflict("The queue \"\(queue)\" calls \(number) back already, as \(other)")
        case .threadContended:
            self = .notExecuted("Others keep beginning conversations in this thread, which end at once")
        case .notReadable(let id): self = ConversationRoutes.missing(id.key)
        }
    }

    private init(_ refusal: Supervision.Refusal) {
        switch refusal {
        case .auditUnavailable: self = .notExecuted("The audit cannot take note of it now")
        case .tooManyReasons:
            self = .invalid("/reason", "must be left out: a conversation keeps \(ProtocolLimits.reasons)")
        }
    }

    private init(_ refusal: QueueRemoval.Refusal) {
        switch refusal {
        case .openTickets(let count):
            self = .conflict("\(count) interactions wait in the queue, are to be called back, or are with agents")
        case .fallback(let id):
            self = .conflict(
                "The queue is the fallback of conversations in self-service, such as \(id). Set drainTo to give them another one"
            )
        case .shelved(let id):
            self = .conflict(
                "The queue has \(id.isTypedWorkItem ? "work items that are in a workbin or paused" : "snoozed conversations"), such as \(id). Set drainTo to give them another queue"
            )
        case .agentsBusy: self = .conflict("Agents have work of the queue in hand")
        }
    }

    private init(_ refusal: QueueDrain.Refusal) {
        switch refusal {
        case .sameQueue: self = .invalid("/drainTo", "must be another queue than the one that is removed")
        case .unknownTarget(let queue): self = .invalid("/drainTo", "there is no queue \"\(queue)\"")
        }
    }

    private init(_ interruption: QueueDrain.Interruption) {
        let (cause, target) = (interruption.cause, interruption.target)
        let problem = (cause as? QueueDrain.Leftovers).map { Problem($0, target: target) } ?? Problem(any: cause)
        if let queue = interruption.removed {
            self = problem.after(
                "The queue is removed; GET /conversations?queue=\(queue) lists latecomers, and PATCH moves them")
        } else {
            self = problem.after(
                "The queue stays, and what has moved to \"\(target)\" stays there; repeat the request to go on")
        }
    }

    private init(_ leftovers: QueueDrain.Leftovers, target: QueueID) {
        let all = leftovers.obstacles.map { "\($0.key.key) \(Self.describe($0.value, target: target))" }
        var reasons = Array(all.sorted().prefix(Self.obstacleLimit))
        if leftovers.isTimedOut { reasons.append("the time for one request is over") }
        if reasons.isEmpty { reasons.append("they came meanwhile, or are consults") }
        self = .conflict("Interactions still in the queue: \(leftovers.count) (\(reasons.joined(separator: "; ")))")
    }

    private static func describe(_ obstacle: QueueDrain.Obstacle, target: QueueID) -> String {
        switch obstacle {
        case .withAgent: "is with an agent, who has to end or transfer it"
        case .mediumNotTaken(let media): "is \(media), which \"\(target)\" does not take"
        case .overflow(let queue): "could be ended by the overflow of \"\(queue)\", which has to be taken off first"
        case .numberNotAllowed: "has a number that \"\(target)\" may not call"
        case .numberTaken(let other): "has a number that \"\(target)\" calls back already, as \(other.key)"
        case .stillMoving: "is still on its way"
        }
    }
}

import Cluster
import HTTPServing
internal import JSONDocuments
import Routing

/// An error response that says why a request was not carried out (RFC 9457).
struct Problem: ProblemDocument {
    let status: Int
    /// The kind of problem: a short name that programs may compare.
    let type: String
    let title: String
    private(set) var detail: String
    var fields: [FieldProblem] = []
    /// The service line that refused a contact because it is closed, and the queue that counts the contact.
    var closedLine: (id: String, queue: QueueID)?
    var headers: [(name: String, value: String)] = []

    init(_ status: Int, _ type: String, _ title: String, _ detail: String) {
        self.status = status
        self.type = type
        self.title = title
        self.detail = detail
    }
}

extension Problem {
    static let retryAfterSeconds = 1

    static func malformed(_ detail: String) -> Problem {
        Problem(.malformed, "\(detail). Nothing changed.")
    }

    static func malformedQuery(_ name: String, _ detail: String) -> Problem {
        .malformed("The query parameter '\(name)' \(detail)")
    }

    /// The problem for a query parameter that matches its schema but is still invalid.
    static func invalidQuery(_ name: String, _ detail: String) -> Problem {
        Problem(
            422, "invalid-query", "The query breaks a rule", "The query parameter '\(name)' \(detail). Nothing changed."
        )
    }

    static func malformedJSON(_ detail: String) -> Problem {
        Problem(400, "malformed-json", "The body is not valid JSON", "\(detail). Nothing changed.")
    }

    /// A request without a token gets no error code in its challenge (RFC 6750, section 3.1).
    static func unauthorized(_ detail: String, hasToken: Bool = true) -> Problem {
        var problem = Problem(.unauthorized, "\(detail). Nothing changed.")
        let code = hasToken ? #", error="invalid_token""# : ""
        problem.headers = [("WWW-Authenticate", #"Bearer realm="tandem""# + code)]
        return problem
    }

    static func forbidden(_ detail: String) -> Problem {
        var problem = Problem(.forbidden, "\(detail). Nothing changed.")
        problem.headers = [("WWW-Authenticate", #"Bearer realm="tandem", error="insufficient_scope""#)]
        return problem
    }

    static func notFound(_ what: String) -> Problem {
        Problem(.notFound, "There is no \(what), or the token may not see it.")
    }

    static func methodNotAllowed(_ method: String, _ allowed: [String]) -> Problem {
        var problem = Problem(
            405, "method-not-allowed", "The path has no such method",
            "\(method) is not possible here. Use one of \(allowed.joined(separator: ", ")).")
        problem.headers = [("Allow", allowed.joined(separator: ", "))]
        return problem
    }

    static func notAcceptable(_ offered: String) -> Problem {
        Problem(
            406, "not-acceptable", "The answer has another form", "Only \(offered) can be answered. Nothing changed.")
    }

    static func conflict(_ detail: String, state: String = "Nothing changed") -> Problem {
        Problem(.conflict, "\(detail). \(state).")
    }

    static func gone(_ detail: String) -> Problem {
        Problem(410, "gone", "It is too late for this", "\(detail). Nothing changed.")
    }

    static func preconditionFailed(
        _ detail: String, advice: String = "Read it again, and repeat the change on it"
    ) -> Problem {
        Problem(
            412, "precondition-failed", "A precondition failed",
            "\(detail). Nothing changed. \(advice).")
    }

    static func tooLarge(_ limit: Int) -> Problem {
        Problem(.tooLarge, "At most \(limit) bytes are read. Nothing changed.")
    }

    static func unsupportedMediaType(_ detail: String, send type: String) -> Problem {
        Problem(.unsupportedMediaType, "\(detail). Send \(type) in UTF-8.")
    }

    static func invalid(_ fields: [FieldProblem]) -> Problem {
        let count = fields.count == 1 ? "One field breaks" : "\(fields.count) fields break"
        var problem = Problem(.invalidFields, "\(count) the rules; see errors. Nothing changed.")
        problem.fields = fields
        return problem
    }

    static func invalid(_ pointer: String, _ detail: String) -> Problem { .invalid([FieldProblem(pointer, detail)]) }

    static func notYetSupported(_ what: String) -> Problem {
        Problem(422, "not-yet-supported", "This version cannot do it", "\(what): not yet supported. Nothing changed.")
    }

    static func keyReused() -> Problem {
        Problem(.keyReused, IdempotencyKey.reuseDetail)
    }

    static func contentTooLarge() -> Problem {
        Problem(.tooLarge, "The request holds more than one step of the log takes. Nothing changed.")
    }

    static func notExecuted(_ detail: String) -> Problem {
        var problem = Problem(.notExecuted, "\(detail). Nothing changed. Try again.")
        problem.headers = [("Retry-After", "\(retryAfterSeconds)")]
        return problem
    }

    static func outcomeUnknown(_ detail: String) -> Problem {
        Problem(.outcomeUnknown, "\(detail). Repeat the request with the same Idempotency-Key, or read the state.")
    }

    /// Reads the result of a committed command. If the read fails, the problem must not claim that nothing changed.
    static func afterChange<Answer>(_ look: () async throws -> Answer) async throws -> Answer {
        do {
            return try await look()
        } catch CallError.notExecuted(let reason) {
            throw Problem.outcomeUnknown("It is done, and cannot be shown now: \(reason)")
        }
    }

    /// Returns this problem for a later step of a request: it describes what the earlier steps have changed.
    func after(_ state: String) -> Problem {
        var problem = self
        problem.detail = detail.replacing("Nothing changed", with: state)
        // 503 guarantees that nothing has happened.
        return status == 503
            ? Problem(.outcomeUnknown, "It is done in part. \(problem.detail)")
            : problem
    }

    static func failure() -> Problem {
        Problem(.internalError, "It may have happened. Read the state; the node's log has the reason.")
    }

    /// Makes the problem for a call that got no reply.
    init(_ error: CallError) {
        switch error {
        case .notExecuted(let reason): self = .notExecuted("\(reason)".sentence)
        case .outcomeUnknown(let reason): self = .outcomeUnknown(reason.sentence)
        case .keyReused: self = .keyReused()
        case .tooLarge: self = .contentTooLarge()
        case .malformed: self = .failure()
        }
    }
}

extension Problem {
    /// Makes the problem for any error that a route throws.
    init(any error: any Error) {
        switch error {
        case let problem as Problem: self = problem
        case let refusal as AdmissionGate.Refusal: self = Problem(refusal)
        case let error as CallError: self = Problem(error)
        case is UnreadableEntity: self = Problem(CallError.notExecuted(.unreadable))
        case let error as FormatUnavailable:
            self = .floorTooLow(error.current, for: "this request", requiring: error.required)
        case is CancellationError: self = .outcomeUnknown("The node is stopping")
        default: self = Problem(useCase: error) ?? .failure()
        }
    }
}

extension String {
    /// This text with its first letter capitalized.
    fileprivate var sentence: String { prefix(1).uppercased() + dropFirst() }
}

import JSONDocuments

/// An event that a flow can wait for.
package enum FlowInput: Sendable {
    case message(String)
    case timeout
    /// A caller gave no answer. Unlike after a timeout, the question is repeated.
    case silence
    /// A caller's speech could not be transcribed, for this reason.
    case unheard(String)
    /// A sensitive question was not asked, because others could hear the answer. The text says why.
    case exposed(String)
    case result(FlowResult)

    /// The result; any other input counts as a plain success.
    var result: FlowResult {
        if case .result(let result) = self { result } else { FlowResult() }
    }

    func isAwaited(in status: FlowStatus) -> Bool {
        switch self {
        case .message, .silence, .unheard, .exposed: status == .message
        case .timeout: status == .message || status == .timer
        case .result: status == .result
        }
    }
}

/// The response to a ``FlowRequest``.
package struct FlowResult: Sendable {
    package let exit: String
    package let value: JSONValue
    /// The cause of a failure. It is stored in reports, so it must not contain customer data.
    package var detail: String?
    /// A part of the request that had no effect. The same rule applies.
    package var warning: String?
    /// The fields of the value that are sensitive.
    package var sensitiveFields: [String] = []
    /// See ``FlowTransfer/decision``.
    package var decision: JSONValue?
    package var bot: BotReply?
    /// The ``ProofNeeds`` of a called flow's outputs.
    var needs: Set<String> = []

    package init(exit: String = "next", value: JSONValue = .null) {
        self.exit = exit
        self.value = value
    }

    package static func failure(_ detail: String) -> FlowResult {
        var result = FlowResult(exit: "failure")
        result.detail = detail
        return result
    }

    var isFailure: Bool { exit == "failure" }
}

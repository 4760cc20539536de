/// The metrics of single messages. Each message counts when it is posted, but one that fails is no response.
extension Metric {
    static let ofMessages: [Metric] = [messagesReceived] + ofReplies + [automaticMessages, messagesFailed]
    static let ofReplies: [Metric] = [
        messagesSent, responses, responseSeconds, averageResponseSeconds, measuredResponses, averageOpenResponseSeconds,
        longestOpenResponseSeconds,
    ]

    private static let messagesReceived = Metric(
        "messagesReceived", "Messages received", "Customers' messages, mails and posts.",
        Measure("messages_received", at: "began", if: "sender = 'customer'"))
    private static let messagesSent = Metric(
        "messagesSent", "Messages sent", "Agents' messages, including forwards and those that failed later.",
        Measure("messages_sent", at: "began", if: "sender = 'agent'"))
    private static let automaticMessages = Metric(
        "automaticMessages", "Automatic messages",
        "Acknowledgements, notifications, and the messages of flows and campaigns.",
        Measure("automatic_messages", at: "began", if: "sender = 'system'"))
    private static let messagesFailed = Metric(
        "messagesFailed", "Messages failed", "Agents' and automatic messages that were not delivered.",
        Measure("messages_failed", at: "began", if: "failed"))
    private static let responses = Metric(
        "responses", "Responses", "Agents' messages that followed an unanswered message of the customer.",
        Measure("responses", at: "began", if: "response IS NOT NULL"))
    private static let responseSeconds = Metric(
        "responseSeconds", "Response time", "The total time that customers waited for responses.",
        Measure("response_ms", at: "began", if: "response IS NOT NULL", milliseconds: "response"))
    private static let averageResponseSeconds = Metric(
        "averageResponseSeconds", "Average response time",
        "From a customer's oldest unanswered message to an agent's next one, including time in a queue.",
        responseSeconds, per: responses)

    private static let isMeasured = "open_response IS NOT NULL"
    private static let measuredResponses = Metric(
        "measuredResponses", "Responses with known hours", "Responses whose time in opening hours was measured.",
        Measure("measured_responses", at: "began", if: isMeasured))
    /// No view offers it: the total would be too low for a period with unmeasured responses.
    private static let openResponseSeconds = Metric(
        "openResponseSeconds", "Response time in opening hours", "The total of the responses with known hours.",
        Measure("open_response_ms", at: "began", if: isMeasured, milliseconds: "open_response"))
    private static let averageOpenResponseSeconds = Metric(
        "averageOpenResponseSeconds", "Average response time in opening hours",
        "The response time without the closed hours and special days of the service line.",
        openResponseSeconds, per: measuredResponses)
    private static let longestOpenResponseSeconds = Metric(
        "longestOpenResponseSeconds", "Longest response time in opening hours",
        "The longest wait for a response, without closed hours and special days.",
        Measure("longest_open_response_ms", at: "began", if: isMeasured, milliseconds: "open_response", isMaximum: true)
    )
}

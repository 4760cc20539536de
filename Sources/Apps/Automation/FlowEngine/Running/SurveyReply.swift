import Foundation
import TextAnalysis

/// A message in a thread whose agent has left. It answers the flow's question, or is a new request for an agent.
///
/// In doubt it is a request, because a lost answer costs less than a customer who gets no reply.
package struct SurveyReply {
    /// A sentence is an answer only this long after the question.
    private static let sentenceWindow: TimeInterval = 300
    /// A later answer has at most this many words, as "5 stars" and "yes, thank you" have.
    private static let shortAnswerWords = 3
    /// A longer number is no wrong score, but perhaps that of an order.
    private static let scoreDigits = 3
    private static let questionMarks = "?¿？؟"
    private static let greetings: Set = ["hi", "hello", "hey", "hallo", "bonjour", "salut", "hola"]
    private static let requests = [
        "i need", "i still", "i also", "i want", "i would like", "i d like", "i can t", "i cannot", "i forgot",
        "can you", "could you", "can i", "how do", "how can", "where is", "when will", "please", "help me",
        "one more thing", "another question", "another problem", "still not", "not working", "doesn t work",
        "does not work", "ich brauche", "ich mochte", "konnen sie", "bitte", "j ai besoin", "je voudrais",
        "pouvez vous", "necesito", "quiero", "por favor",
    ]

    let text: String
    let isButton: Bool
    /// The time since the question.
    let delay: TimeInterval

    package init(text: String, isButton: Bool, delay: TimeInterval) {
        self.text = text
        self.isButton = isButton
        self.delay = delay
    }

    fileprivate var mayBeScore: Bool { text.count <= Self.scoreDigits && text.allSatisfy(\.isNumber) }

    /// - Parameter isFreeText: whether the question would take any message, so that a valid answer proves nothing.
    fileprivate func mayBeRequest(isFreeText: Bool) -> Bool {
        guard !isButton else { return false }
        let words = Words.of(text)
        if text.contains(where: Self.questionMarks.contains) || Phrases.requestsAgent(text) { return true }
        if Phrases.isGreeting(text) || Self.greetings.contains(words.first ?? "") { return true }
        guard isFreeText || words.count > Self.shortAnswerWords else { return false }
        let sentence = " \(words.joined(separator: " ")) "
        return delay > Self.sentenceWindow || Self.requests.contains { sentence.contains(" \($0) ") }
    }
}

extension FlowProgram {
    /// Whether the reply belongs to the open question. A wrong score does, and gets the question again.
    package func takes(_ reply: SurveyReply, in state: FlowState, now: Date) -> Bool {
        let isFreeText = asksForText(in: state)
        guard !reply.mayBeRequest(isFreeText: isFreeText) else { return false }
        // A refusal ends the survey, and is no new request.
        if Turn(program: self, now: now, state: state).isRefusal(reply.text, of: nil, readAs: .nothing) { return true }
        return reply.mayBeScore || isAnswered(state, by: step(state, .message(reply.text), now: now).actions)
    }
}

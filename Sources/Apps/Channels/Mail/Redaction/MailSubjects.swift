import Channels
import MailFormat

/// Decides which subjects go with redacted mails: their own, and the later ones that only repeat those.
struct MailSubjects {
    /// The numbers of the mails that lose their subjects.
    private(set) var redacted: [Int] = []
    private var remaining: Set<String> = []
    private var removed: Set<String> = []

    /// - Parameter numbers: those of the messages whose text is redacted.
    init(_ received: [ReceivedParts], _ sent: [OutgoingMail], redacted numbers: [Int]) {
        let mails =
            received.map { ($0.number, $0.details["subject"] ?? "") } + sent.map { ($0.number, $0.heading.subject) }
        for (number, subject) in mails.sorted(by: <) {
            if numbers.contains(number) || !allows(subject) {
                redacted.append(number)
                removed.insert(RemainingText.topic(of: subject))
            } else {
                remaining.insert(RemainingText.topic(of: subject))
            }
        }
    }

    /// Whether the next mail may have this subject. A redacted one can be gone already, so it cannot be compared.
    func allows(_ subject: String) -> Bool {
        let topic = RemainingText.topic(of: subject)
        return redacted.isEmpty || topic.isEmpty || remaining.contains(topic)
            || !(RemainingText.isRepeated(subject: subject) || removed.contains(topic))
    }
}

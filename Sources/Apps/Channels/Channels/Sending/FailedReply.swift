import Foundation
import JSONDocuments
import TandemSDK

/// A message that did not reach the customer, and whether its conversation must return to an agent.
package struct FailedReply: Equatable {
    package enum Step: Equatable {
        case bringBack
        case checkAgain(at: Date)
        case nothing
    }

    /// An agent who ends or snoozes a conversation this soon after the failure has probably not seen it.
    static let noticeTime: TimeInterval = 5

    let conversation: String
    let number: Int
    package let time: Date

    package init(conversation: String, number: Int, time: Date) {
        self.conversation = conversation
        self.number = number
        self.time = time
    }

    /// The key of its job.
    package var key: String { "\(number) \(Int(time.timeIntervalSince1970 * 1_000)) \(conversation)" }

    /// - Parameter leftAt: when the conversation was ended or snoozed; nil if it waits or is with an agent.
    package func step(leftAt: Date?, now: Date) -> Step {
        let noticed = time + Self.noticeTime
        guard let leftAt else { return now < noticed ? .checkAgain(at: noticed) : .nothing }
        return leftAt < noticed ? .bringBack : .nothing
    }
}

extension FailedReply {
    package init?(key: String) {
        let parts = key.split(separator: " ", maxSplits: 2)
        guard parts.count == 3, let number = Int(parts[0]), let milliseconds = Double(parts[1]) else { return nil }
        self.init(
            conversation: String(parts[2]), number: number, time: Date(timeIntervalSince1970: milliseconds / 1_000))
    }

    /// Returns nil for any event but the failure of a message.
    init?(_ event: TandemEvent) {
        guard event.typeValue == .conversationDeliveryChanged, let data = event.document["data"],
            data["state"]?.text == "failed", let number = data["number"]?.integer
        else { return nil }
        self.init(
            conversation: String(event.subject.trimmingPrefix("conversation/")), number: Int(number), time: event.time)
    }
}

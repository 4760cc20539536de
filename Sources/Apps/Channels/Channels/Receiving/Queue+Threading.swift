import Foundation
import TandemSDK

extension Queue {
    /// Whether a message of this type would still continue the conversation, instead of starting a new one.
    func continues(_ conversation: Conversation, by mediaType: String, at now: Date) -> Bool {
        let hours: Double = threadingHours?[mediaType] ?? (mediaType == "email" ? 168 : 72)
        return conversation.endedAt.map { now < $0 + hours * 3_600 } ?? true
    }
}

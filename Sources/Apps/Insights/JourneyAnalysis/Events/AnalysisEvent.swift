import AppCore
import Foundation

/// One thing that happened to a customer. It needs a customer, a conversation, or both.
package struct AnalysisEvent: Encodable, Sendable {
    package enum Kind: String, Choice {
        case customerStartEvent, customerEndEvent, flowStartEvent, flowEndEvent
        case botSessionStart, botSessionTurn, botSessionEnd
        case acdStartEvent, acdEndEvent, userStartEvent, userEndEvent, afterCallWorkEvent, wrapUpEvent
        case outboundInitEvent, voicemailStartEvent, voicemailEndEvent, contactUpdateEvent
    }

    let type: Kind
    let time: Date
    let division: String
    let conversation: String?
    let customer: String?
    let properties: [String: String]
    let key: String?

    /// - Parameters:
    ///   - division: empty for none.
    ///   - customer: counts only while the conversation has no customer.
    ///   - key: unique among all sources. An event whose key is already stored is ignored.
    package init(
        _ type: Kind, at time: Date, division: String, conversation: String? = nil, customer: String? = nil,
        properties: [String: String] = [:], key: String? = nil
    ) {
        self.type = type
        self.time = time
        self.division = division
        self.conversation = conversation
        self.customer = customer
        self.properties = properties
        self.key = key
    }
}

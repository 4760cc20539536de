import AppCore
import TandemSDK

/// The customer of a conversation in a list.
struct ListedCustomer: APIModel {
    static let rules = [
        "id": FieldRule(note: "Absent if the conversation is not linked to a customer."),
        "isUnverified": FieldRule(note: "The person has only claimed to be this customer."),
    ]

    let id: String?
    let name: String?
    let address: String?
    let isUnverified: Bool

    /// Returns nil if nothing is known of the customer.
    /// - Parameter records: the linked record, and then the one that it is merged into.
    init?(of conversation: Conversation, _ records: [CustomerRecord]) {
        let contact = conversation.customer ?? [:]
        id = records.last?.id
        name = records.compactMap { $0.name?.nonBlank }.last ?? conversation.attributes["visitorName"]?.nonBlank
        address =
            ["email", "phone", "handle"].compactMap { contact[$0] }.first ?? conversation.callback?.number
            ?? records.last?.identifiers.first
        isUnverified = conversation.customerUnverified == true
        if id == nil, name == nil, address == nil { return nil }
    }
}

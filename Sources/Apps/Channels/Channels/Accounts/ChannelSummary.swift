import AppCore

/// An account as agents see it.
struct ChannelSummary: APIModel {
    static let rules = ["kind": FieldRule(note: "The path of its configuration, as telegram-bots.")]

    let kind: String
    let id: String
    let channel: String
    let name: String
    let address: String
    let mediaType: String
    let capabilities: ChannelCapabilities

    init(_ context: ChannelContext) {
        let account = context.account
        kind = context.kind
        id = context.id
        channel = context.channel
        name = account.name
        address = account.ownAddress
        mediaType = account.mediaType
        capabilities = account.capabilities
    }
}

import AppCore
import JSONDocuments
import TandemSDK

/// Lets an integration deliver a message to any account, as its provider would.
struct InboundRoute: Sendable {
    private struct InboundAttachment: APIModel {
        static let rules = [
            "name": FieldRule(.text(1...200)), "contentType": FieldRule(.text(1...100)),
            "url": FieldRule(.text(1...2_048), note: "Tandem fetches and stores the file."),
        ]
        let name: String
        let contentType: String
        let url: String
    }

    private struct InboundMessage: APIModel {
        static let rules = [
            "channel": FieldRule(.identifier, note: "As sms or open-messaging."),
            "to": FieldRule(.text(1...320), note: "The account's address or id."), "from": FieldRule(.text(1...320)),
            "externalId": FieldRule(.text(1...255), note: "A repetition with it has no further effect."),
            "text": FieldRule(.text(0...32_768), standard: ""), "attachments": FieldRule(standard: [], count: 0...10),
        ]
        let channel: String
        let to: String
        let from: String
        let externalId: String
        let text: String
        let attachments: [InboundAttachment]

        func problems() -> [FieldProblem] {
            text.nonBlank == nil && attachments.isEmpty
                ? [FieldProblem("/text", "may be blank only with attachments")] : []
        }
    }

    private struct InboundResult: APIModel {
        let duplicate: Bool
    }

    let directory: ChannelDirectory

    var route: Route {
        Route(
            .post, "/inbound-messages", "Deliver a customer's message to a channel account",
            access: .permission(.deliverMessages), statuses: [202], handler: deliver)
    }

    @Sendable private func deliver(
        _ call: Call, _ user: Principal, _ input: InboundMessage
    ) async throws -> InboundResult {
        let context = try await directory.accounts(of: input.channel).first { context in
            let names = [input.to, type(of: context.account).normalized(input.to)]
            return context.isOwned(by: user) && (context.id == input.to || names.contains(context.account.ownAddress))
        }
        guard let context else { throw Problem.invalid("/to", "is no account of the channel \(input.channel)") }
        guard context.account.capabilities.messages != nil else {
            throw Problem.invalid("/to", "has no private messages, so every reply would be public")
        }
        guard let from = type(of: context.account).normalized(input.from) else {
            throw Problem.invalid("/from", "is no address of the channel \(input.channel)")
        }
        var message = IncomingMessage(externalId: input.externalId, from: from, text: input.text)
        message.files = input.attachments.map { .url($0.url, name: $0.name, contentType: $0.contentType) }
        if context.account.mediaType == "email" { message.details = ["from": from, "to": context.account.ownAddress] }
        return InboundResult(duplicate: try await !context.receive(message))
    }
}

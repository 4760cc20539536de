import AppCore
import Foundation
import MessageStore
import TandemSDK

/// A signed address at which a provider can fetch a file that is sent to a customer.
struct FileLink: Codable {
    fileprivate static let purpose = "channel-file"
    fileprivate static let lifetime: TimeInterval = 7 * 86_400

    let file: String
    let conversation: String
    let until: Date

    /// The last segment is the file's name, which some providers show to the customer.
    static let route = Route(standard: .get, "/channel-files/{token}/{name}") { call in
        guard let link = call.services.signer.verify(call["token"], for: purpose, as: FileLink.self),
            call.services.now < link.until
        else { throw Problem.notFound("such file") }
        return try await Attachments(call.services).download(
            link.file, conversations: [link.conversation], client: call.client)
    }
}

extension ChannelContext {
    /// Returns a public address of one of the message's files. It works for seven days.
    package func link(to file: StoredFile, of message: OutgoingMessage) throws -> String {
        let link = FileLink(
            file: file.id, conversation: message.conversation ?? "", until: message.time + FileLink.lifetime)
        let token = try services.signer.sign(link, for: FileLink.purpose)
        return
            """
            \(services.settings.apiURL)/channel-files/\(token)/\
            \(FormEncoding.escape(file.name))
            """
    }
}

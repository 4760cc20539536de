import AppCore
import Channels
import Foundation
import JSONDocuments
import MailFormat

/// Sends one mail through Microsoft Graph. It goes by way of a draft, which takes large files and names the
/// Message-ID that the recipients see.
struct GraphSubmission: Sendable {
    /// A mailbox takes four requests at once, of which the poller needs one.
    static let limits = SendingLimits(perMinute: 30, connections: 3)
    /// A request can have 4 MB, and its content is in Base64.
    private static let contentLimit = 2_990_000
    private static let chunkSize = 3 << 20

    private struct UploadRefused: Error {
        let refusal: GraphRefusal
    }

    private let graph: GraphMailbox

    init(_ mailbox: Mailbox, _ context: ChannelContext) { graph = GraphMailbox(mailbox, context) }

    /// Returns the most bytes of one file in a cloud that has no upload sessions, and else nil.
    static func fileLimit(of mailbox: Mailbox) -> Int? {
        guard mailbox.usesGraph, let cloud = mailbox.provider?.cloud else { return nil }
        return cloud == .usGovernment || cloud == .usDefense ? contentLimit : nil
    }

    func send(_ mail: ComposedMail, to recipients: [String]) async throws -> SentPart {
        let (content, files) = try await FileWork.forSize(mail.files.reduce(0) { $0 + $1.content.count }).run {
            Self.split(mail, to: recipients)
        }
        guard content.count <= Self.contentLimit else {
            throw ChannelFailure.rejected("Microsoft 365 takes at most 3 MB of text and HTML in one mail.")
        }
        // A forwarded mail's files have not passed the channel's limits.
        if let limit = Self.fileLimit(of: graph.mailbox), files.contains(where: { $0.content.count > limit }) {
            throw ChannelFailure.rejected("Microsoft's US government clouds take files of up to \(limit / 1_000) kB.")
        }
        let isSentOnce = ChannelFailure.isSentOnce
        // Until the draft is sent, every request is safe to repeat.
        let draft = try await ChannelFailure.$isSentOnce.withValue(false) { try await makeDraft(content, files) }
        do {
            try await graph.request("POST", "\(draft.url)/send", body: ProviderBody([], type: "application/json"))
        } catch let refusal as GraphRefusal {
            // After these, Exchange may still take the mail from the drafts.
            if refusal.status >= 500, !refusal.isThrottled, isSentOnce {
                throw ChannelFailure.uncertain(refusal.reason)
            }
            if refusal.status < 500 || refusal.isThrottled { await discard(draft.url) }
            throw refusal.failure
        }
        let replaced = draft.messageId == mail.messageId ? nil : draft.messageId
        return SentPart(id: mail.messageId, relayId: replaced.map { String($0.prefix { $0 != "@" }).storable(200) })
    }

    /// Returns the mail without its files if it is too large with them. Graph takes all recipients from the header.
    private static func split(
        _ mail: ComposedMail, to recipients: [String]
    ) -> (content: [UInt8], files: [ComposedMail.DetachedFile]) {
        let hidden = recipients.filter { !mail.to.contains($0) && !mail.cc.contains($0) }.compactMap(HeaderText.address)
        let header = hidden.isEmpty ? [] : Array("Bcc: \(hidden.joined(separator: ",\r\n "))\r\n".utf8)
        let (bare, files) = mail.detachingFiles()
        if files.map(\.content.count).reduce(0, +) < contentLimit {
            let whole = header + mail.encoded()
            if whole.count <= contentLimit { return (whole, []) }
        }
        return (header + bare.encoded(), files)
    }

    private func makeDraft(
        _ content: [UInt8], _ files: [ComposedMail.DetachedFile]
    ) async throws -> (url: String, messageId: String?) {
        let root = try await graph.root()
        do {
            return try await makeDraft(content, files, in: root)
        } catch let refusal as GraphRefusal {
            throw refusal.failure
        } catch let upload as UploadRefused {
            // Microsoft may refuse upload sessions in a shared mailbox. Send As also works from the user's own.
            var refusal = upload.refusal
            do {
                if root != graph.ownRoot { return try await makeDraft(content, files, in: graph.ownRoot) }
            } catch let again as UploadRefused {
                refusal = again.refusal
            } catch let own as GraphRefusal {
                if case .unavailable = own.failure { throw own.failure }
                refusal = own
            }
            throw ChannelFailure.rejected(
                "A file above 3 MB needs a connected user who has a mailbox of their own. \(refusal.reason)")
        }
    }

    private func makeDraft(
        _ content: [UInt8], _ files: [ComposedMail.DetachedFile], in root: String
    ) async throws -> (url: String, messageId: String?) {
        let body = ProviderBody(Array(Data(content).base64EncodedData()), type: "text/plain")
        let created = try await graph.request("POST", "\(root)/messages", body: body).json
        guard let id = created["id"]?.text else {
            throw ChannelFailure.unavailable("Microsoft has not named the draft.")
        }
        let url = "\(root)/messages/\(FormEncoding.escape(id))"
        do {
            for file in files { try await attach(file, to: url) }
        } catch {
            await discard(url)
            throw error
        }
        return (url, created["internetMessageId"]?.text?.trimmingCharacters(in: ["<", ">", " "]).nonBlank)
    }

    /// Graph takes a file below about 3 MB only in one request, and a larger one only in an upload session.
    private func attach(_ file: ComposedMail.DetachedFile, to draft: String) async throws {
        let item = JSONValue.fields([
            "name": .text(file.name), "contentType": .text(file.contentType), "isInline": .flag(file.contentId != nil),
            "contentId": file.contentId.map { .text($0) },
        ])
        if file.content.count > Self.contentLimit {
            do {
                return try await upload(file.content, as: item, to: draft)
            } catch let refusal as GraphRefusal {
                if refusal.code == "ErrorAccessDenied" { throw UploadRefused(refusal: refusal) }
                guard refusal.code == "ErrorAttachmentSizeShouldNotBeLessThanMinimumSize" else { throw refusal }
            }
        }
        // OData wants the type before the properties.
        let whole: JSONValue = .object([.init("@odata.type", "#microsoft.graph.fileAttachment")] + (item.members ?? []))
        let body = whole.setting("contentBytes", to: .text(Data(file.content).base64EncodedString()))
        try await graph.request("POST", "\(draft)/attachments", body: .json(body))
    }

    private func upload(_ content: [UInt8], as item: JSONValue, to draft: String) async throws {
        let size = content.count
        let announced = item.setting("attachmentType", to: "file").setting("size", to: .integer(Int64(size)))
        let session = try await graph.request(
            "POST", "\(draft)/attachments/createUploadSession", body: .json(["AttachmentItem": announced]))
        let policy = graph.context.services.outbound.policy
        guard let url = session.json["uploadUrl"]?.text, policy.problem(ofURL: url) == nil else {
            throw ChannelFailure.unavailable("Microsoft has not named a valid address for the upload.")
        }
        for start in stride(from: 0, to: size, by: Self.chunkSize) {
            let chunk = Array(content[start...].prefix(Self.chunkSize))
            // The address has a token of its own, and refuses another.
            let response = try await graph.context.request(
                "PUT", url, headers: ["Content-Range": "bytes \(start)-\(start + chunk.count - 1)/\(size)"],
                body: ProviderBody(chunk, type: "application/octet-stream"), timeoutSeconds: 120)
            guard response.isSuccess else { throw GraphRefusal(response) }
        }
    }

    /// A draft that cannot be deleted does no harm.
    private func discard(_ draft: String) async { _ = try? await graph.request("DELETE", draft) }
}

import AppCore
import Channels
import Foundation
import JSONDocuments

/// A mailbox in Microsoft Graph: the connected user's own, or one to which that user has Full Access.
struct GraphMailbox: Sendable {
    let mailbox: Mailbox
    let context: ChannelContext

    init(_ mailbox: Mailbox, _ context: ChannelContext) {
        self.mailbox = mailbox
        self.context = context
    }

    private var origin: String { mailbox.provider?.graphOrigin ?? "" }
    /// The URL of the connected user's own mailbox.
    var ownRoot: String { "\(origin)/v1.0/me" }

    /// Returns the mailbox's URL.
    func root() async throws -> String {
        let account = try await MailGrant.current(mailbox, context).account
        return account == mailbox.ownAddress
            ? ownRoot : "\(origin)/v1.0/users/\(FormEncoding.escape(mailbox.ownAddress))"
    }

    /// Returns a successful response, with ids that stay when a mail is moved.
    /// - Throws: ``GraphRefusal``, or ``ChannelFailure`` if Graph has not responded.
    @discardableResult
    func request(
        _ method: String, _ url: String, body: ProviderBody? = nil, pageSize: Int? = nil, contentLimit: Int? = nil
    ) async throws -> OutboundClient.Response {
        // Graph supplies the links to further pages. The token must go nowhere else.
        guard OutboundClient.origin(of: url) == origin else {
            throw ChannelFailure.unavailable("Microsoft has linked to a server other than \(origin).")
        }
        let preference = "IdType=\"ImmutableId\"" + (pageSize.map { ", odata.maxpagesize=\($0)" } ?? "")
        return try await MailGrant.using(mailbox, context) { grant in
            let response = try await context.request(
                method, url, headers: ["Authorization": "Bearer \(grant.accessToken)", "Prefer": preference],
                body: body, timeoutSeconds: body == nil && contentLimit == nil ? 30 : 120,
                responseLimit: contentLimit ?? 8 << 20, allowsTruncation: contentLimit != nil)
            guard !response.isSuccess else { return response }
            let refusal = GraphRefusal(response)
            if response.status == 401 { throw refusal.failure }
            throw refusal
        }
    }

    func signedInAddress(_ grant: MailGrant) async throws -> String {
        let response = try await context.request(
            "GET", "\(ownRoot)?$select=mail,userPrincipalName",
            headers: ["Authorization": "Bearer \(grant.accessToken)"])
        guard response.isSuccess else { throw GraphRefusal(response).failure }
        let name = response.json["mail"]?.text ?? response.json["userPrincipalName"]?.text ?? "an unknown user"
        return Mailbox.normalized(name) ?? name.storable(320)
    }

    /// Returns the URL at which the tracking of the folder starts.
    func deltaStart() async throws -> String {
        // A filter by time would end the list after 5,000 mails.
        "\(try await folder())/messages/delta?$select=receivedDateTime"
    }

    /// Returns the URL of the first page of the folder's mail since a time, newest first.
    func listStart(since time: Date, pageSize: Int) async throws -> String {
        let filter = FormEncoding.escape("receivedDateTime ge \(time.ISO8601Format())")
        return "\(try await folder())/messages?$select=receivedDateTime&$filter=\(filter)"
            + "&$orderby=receivedDateTime%20desc&$top=\(pageSize)"
    }

    /// Returns the folder's URL. The folder is a path of names, as Inbox/Support.
    private func folder() async throws -> String {
        let folders = "\(try await root())/mailFolders"
        var url = folders
        for name in mailbox.imapFolder.split(separator: "/") {
            // This name is the same in all languages.
            guard url != folders || name.lowercased() != "inbox" else {
                url += "/inbox"
                continue
            }
            let filter = FormEncoding.escape("displayName eq '\(name.replacing("'", with: "''"))'")
            let list = try await request("GET", "\(url)\(url == folders ? "" : "/childFolders")?$filter=\(filter)")
            guard let id = list.json["value"]?.list?.first?["id"]?.text else {
                throw ChannelFailure.unavailable("The mailbox has no folder \(mailbox.imapFolder).")
            }
            url = "\(folders)/\(FormEncoding.escape(id))"
        }
        return url
    }

    func test(as account: String) async throws -> String {
        do {
            try await request("GET", deltaStart(), pageSize: 1)
        } catch let refusal as GraphRefusal {
            guard refusal.status == 403 || refusal.status == 404 else { throw refusal.failure }
            throw ChannelFailure.unauthorized(
                "\(account) cannot open \(mailbox.ownAddress). Connect as that mailbox, or as a user who has "
                    + "Full Access and Send As for it. \(refusal.reason)")
        }
        let caveat = account == mailbox.ownAddress ? "" : " Microsoft checks Send As only when a mail is sent."
        return "Microsoft Graph can read \(mailbox.imapFolder) of \(mailbox.ownAddress).\(caveat)"
    }
}

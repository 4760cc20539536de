import AppCore
import CCurl
import Channels

/// Reads one folder over one connection.
struct IMAPClient: Sendable {
    private static let commandTime = Duration.seconds(20)
    private static let fetchTime = Duration.seconds(180)
    private static let responseLimit = 1 << 20

    private let connection: MailConnection
    private let folder: String

    /// Opens the mailbox's folder for `body`.
    static func using<Value>(
        _ mailbox: Mailbox, _ context: ChannelContext,
        _ body: (IMAPClient, IMAPSyntax.FolderState) async throws -> Value
    ) async throws -> Value {
        try await MailConnection.using(.imap, of: mailbox, context) { connection in
            let client = IMAPClient(connection: connection, folder: IMAPSyntax.encode(folder: mailbox.imapFolder))
            let quoted = client.folder.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
            let refusal = "The IMAP server cannot open the folder \(mailbox.imapFolder)."
            guard let state = IMAPSyntax.folderState(in: try await client.command("EXAMINE \"\(quoted)\"", refusal))
            else {
                throw ChannelFailure.unavailable(refusal)
            }
            let value = try await body(client, state)
            // Logs out on a thread that may block, and not when the handle is released.
            curl_set_number(connection.session.handle, CURLOPT_FORBID_REUSE, 1)
            _ = try? await client.transfer(command: "NOOP")
            return value
        }
    }

    /// Uses FETCH, because libcurl cuts the one long line of a response to SEARCH.
    func summaries(ofPositions range: ClosedRange<Int>) async throws -> [IMAPSyntax.Summary] {
        let request = "FETCH \(range.lowerBound):\(range.upperBound) (UID RFC822.SIZE INTERNALDATE)"
        return IMAPSyntax.summaries(in: try await command(request, "The IMAP server cannot list the folder."))
    }

    /// Fetches up to `limit` bytes of a mail, which marks it as read.
    func content(of uid: Int, validity: Int, limit: Int) async throws -> (bytes: [UInt8], isWhole: Bool) {
        let path = "\(FormEncoding.escape(folder));UIDVALIDITY=\(validity)/;UID=\(uid)"
        let result = try await transfer(path: path, within: Self.fetchTime, limit: limit)
        if result.code != CURLE_WRITE_ERROR { try connection.check(result) }
        return (result.body, result.code == CURLE_OK)
    }

    private func command(_ text: String, _ refusal: String) async throws -> String {
        let result = try await transfer(command: text)
        guard result.code != CURLE_QUOTE_ERROR else { throw ChannelFailure.unavailable(refusal) }
        try connection.check(result)
        return String(decoding: result.body, as: UTF8.self)
    }

    private func transfer(
        path: String = "", command: String? = nil, within time: Duration = commandTime, limit: Int = responseLimit
    ) async throws -> CurlSession.Transfer {
        let session = connection.session
        return try await session.run {
            curl_set_text(session.handle, CURLOPT_URL, "\(connection.url)/\(path)")
            // libcurl removes percent-encoding from a command.
            curl_set_text(session.handle, CURLOPT_CUSTOMREQUEST, command.map(FormEncoding.escape))
            return try session.perform(within: time, responseLimit: limit)
        }
    }
}

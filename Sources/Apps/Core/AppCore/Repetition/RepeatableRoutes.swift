/// The POST routes that need no ``RequestLog``, because a repetition cannot act twice. The log covers all others.
enum RepeatableRoutes {
    /// These change nothing, or set a value that a repetition sets again.
    private static let harmless = """
        /account/confirmation /account/confirmation/challenge /agent-script-preview /alerts/acknowledge
        /application-restores/{id}/finish /application-restores/{id}/rows /bot-analyses /bot-example-previews
        /bot-language-checks /bot-test-runs /bot-trials /capture-points/{id}/preview /capture-points/{id}/test
        /carrier-accounts/{id}/portability /cobrowse-sessions/{id}/snapshot /contact-file-previews
        /conversations/{id}/contact/suggestions /conversations/{id}/files/{fileId}/mail/remote-pictures
        /conversations/{id}/labels /conversations/{id}/message-translations /conversations/{id}/reply-draft
        /conversations/{id}/reply-translation /conversations/{id}/rewrite /conversations/{id}/suggestions
        /conversations/{id}/wrap-up-proposal /directory/heartbeat /do-not-contact-lists/{id}/checks /flow-checks
        /flow-simulations /holiday-previews /identity-providers/{id}/test /knowledge-bases/{id}/search /mailbox-tests
        /model-providers/{id}/test /notification-previews /quality-interactions/search /quality-policy-previews
        /reports/preview /reports/query /reports/roll-ups/check /session/embed-token /social-authors/export
        /social-listening/posts /social-listening/summary /table-conversions /telephony/dial-test /topic-proposals
        /trigger-checks /trigger-previews
        """

    /// These recognize a repetition themselves, by the key or by an id in the request, and also resume after a crash.
    private static let resuming = """
        /capture-points/{id}/batch /capture-points/{id}/imports /capture-points/{id}/tasks /case-systems/{id}/requests
        /channels/{kind}/{id}/conversations /cluster/test-clock /conversations/bulk /conversations/{id}/customer-notes
        /conversations/{id}/notes /conversations/{id}/replies /customers/{id}/notes /flow-runs/{id}/input
        /flows/{id}/runs /inbound-messages /notifications /proposal-replays /report-exports /report-schedules
        /report-schedules/{id}/send /team-chats/{id}/messages /what-ifs
        """

    private static let paths = Set("\(harmless) \(resuming)".split(whereSeparator: \.isWhitespace).map(String.init))

    /// A case system names its request in the path, and each change of one can be repeated.
    static func contains(_ path: String) -> Bool {
        paths.contains(path) || path.hasPrefix("/case-systems/{id}/requests/")
    }
}

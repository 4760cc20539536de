/// The POST routes that need no ``RequestLog``, because a repetition cannot act twice. The log covers all others.
enum RepeatableRoutes {
    /// These change nothing, set what a repetition sets again, or store a file that is unused until a message has it.
    private static let harmless = """
        /account/confirmation /account/confirmation/challenge /agent-script-preview /alerts/acknowledge
        /app-configuration/apply /application-backups /application-restores/{id}/finish /application-restores/{id}/rows
        /bot-analyses /bot-example-previews /bot-language-checks /bot-test-runs /bot-trials /campaigns/{id}/start
        /campaigns/{id}/stop /capture-points/{id}/preview /capture-points/{id}/test /carrier-accounts/{id}/portability
        /cluster/test-clock/settle
        /cobrowse-sessions/{id}/snapshot /consents /contact-erasures /contact-file-previews
        /conversations/{id}/contact/suggestions /conversations/{id}/files
        /conversations/{id}/files/{fileId}/mail/remote-pictures /conversations/{id}/labels
        /conversations/{id}/message-translations /conversations/{id}/reply-draft /conversations/{id}/reply-translation
        /conversations/{id}/rewrite /conversations/{id}/suggestions /conversations/{id}/wrap-up-proposal
        /customer-imports /development-files /directory/heartbeat /do-not-contact-lists/{id}/checks
        /do-not-contact-lists/{id}/entries /do-not-contact-lists/{id}/imports /doubtful-erasures/settle
        /erasure-mentions/settle /external-metrics/{id}/values /flow-checks /flow-simulations /holiday-previews
        /identity-providers/{id}/test /knowledge-bases/{id}/search /mailbox-tests /model-providers/{id}/test
        /notification-previews /people-imports /quality-interactions/search /quality-policy-previews /reports/preview
        /reports/query /reports/roll-ups/check /session/embed-token /social-authors/erase /social-authors/export
        /social-listening/posts /social-listening/summary /table-conversions /team-chats/{id}/files /telephony/dial-test
        /topic-proposals /trigger-checks /trigger-previews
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

    /// Whether a route of the log works without the database, and so without the log: calls must go on.
    static func runsInOutage(_ path: String) -> Bool { path.hasPrefix("/phone/") }

    /// A case system names its request in the path, and each change of one can be repeated.
    static func contains(_ path: String) -> Bool {
        paths.contains(path) || path.hasPrefix("/case-systems/{id}/requests/")
    }
}

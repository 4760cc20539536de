/// The POST routes that can run again. The ``RequestLog`` lets all others run once.
enum RepeatableRoutes {
    /// These change nothing that a later request could have changed again.
    private static let harmless = """
        /account/confirmation /account/confirmation/challenge /agent-script-preview /application-backups
        /application-restores/{id}/finish /application-restores/{id}/rows /bot-analyses /bot-example-previews
        /bot-language-checks /bot-test-runs /bot-trials /capture-points/{id}/preview /capture-points/{id}/test
        /carrier-accounts/{id}/portability /cluster/test-clock/settle /cobrowse-sessions/{id}/snapshot
        /contact-file-previews /conversations/{id}/contact/suggestions
        /conversations/{id}/files/{fileId}/mail/remote-pictures /conversations/{id}/message-translations
        /conversations/{id}/reply-draft /conversations/{id}/reply-translation /conversations/{id}/rewrite
        /conversations/{id}/suggestions /conversations/{id}/wrap-up-proposal /directory/heartbeat
        /do-not-contact-lists/{id}/checks /doubtful-erasures/settle /erasure-mentions/settle /flow-checks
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

    /// These set a state or store a file. After a success, a late repetition would undo what others have done since.
    private static let restartable = """
        /alerts/acknowledge /app-configuration/apply /campaigns/{id}/start /campaigns/{id}/stop /consents
        /contact-erasures /conversations/{id}/files /conversations/{id}/labels /customer-imports /development-files
        /do-not-contact-lists/{id}/entries /do-not-contact-lists/{id}/imports /external-metrics/{id}/values
        /people-imports /social-authors/erase /team-chats/{id}/files
        """

    private static let paths = set("\(harmless) \(resuming)")
    private static let restartablePaths = set(restartable)

    /// Whether the log keeps only a route's successes, so that an interrupted request runs again.
    static func restarts(_ path: String) -> Bool { restartablePaths.contains(path) }

    /// Whether a route of the log works without the database, and so without the log: calls must go on.
    static func runsInOutage(_ path: String) -> Bool { path.hasPrefix("/phone/") }

    /// Whether a route needs no log. A case system names its request in the path, and each change can be repeated.
    static func contains(_ path: String) -> Bool {
        paths.contains(path) || path.hasPrefix("/case-systems/{id}/requests/")
    }

    private static func set(_ list: String) -> Set<String> {
        Set(list.split(whereSeparator: \.isWhitespace).map(String.init))
    }
}

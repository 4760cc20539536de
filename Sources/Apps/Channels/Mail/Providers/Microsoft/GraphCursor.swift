import AppCore
import Database
import Foundation

/// How far a folder's changes have been listed through Graph, and which of its mails have been fetched.
/// The times of mails are Microsoft's, so the test clock does not apply to them.
struct GraphCursor: Decodable {
    struct Item: Decodable {
        let id: String
        let receivedAt: Date
        /// The attempts to fetch it that have failed or not ended.
        let failures: Int
    }

    static let migration = """
        CREATE TABLE mail_deltas (
            mailbox text PRIMARY KEY,
            source text NOT NULL,
            earliest timestamptz NOT NULL,
            listed_at timestamptz NOT NULL,
            link text
        );
        CREATE TABLE mail_delta_items (
            mailbox text REFERENCES mail_deltas ON DELETE CASCADE,
            id text,
            received_at timestamptz NOT NULL,
            due_at timestamptz,
            failures integer NOT NULL DEFAULT 0,
            PRIMARY KEY (mailbox, id)
        );
        CREATE INDEX ON mail_delta_items (mailbox, received_at);
        CREATE INDEX ON mail_delta_items (mailbox, received_at) WHERE due_at IS NOT NULL;
        """
    static let reviewMigration =
        "ALTER TABLE mail_deltas ADD COLUMN review_link text, ADD COLUMN reviewed_at timestamptz"
    private static let clockTolerance: TimeInterval = 300
    /// A mail that is moved into the folder arrives if it is at most this old. Its id is stored for as long.
    private static let memory: TimeInterval = 30 * 86_400

    private let mailbox: String
    private let source: String
    /// Mail that was received earlier is history.
    let earliest: Date
    /// The next page or the next round. Nil lists the whole folder.
    let link: String?
    /// The next page of the review in progress, which lists the recent mail without a delta.
    let reviewLink: String?
    /// The time of the last review's latest page, on Tandem's clock.
    let reviewedAt: Date?

    /// Starts a new mailbox from now, and one that had IMAP or another folder from its last complete check.
    /// It must run before the IMAP cursor is deleted.
    static func prepare(for mailbox: Mailbox?, id: String, in transaction: Transaction) async throws {
        guard let mailbox, mailbox.usesGraph else {
            try await transaction.query("DELETE FROM mail_deltas WHERE mailbox = \(id)")
            return
        }
        try await transaction.query(
            """
            INSERT INTO mail_deltas AS old
            SELECT \(id), \(source(of: mailbox)), since, since FROM coalesce(
                (SELECT since FROM mail_cursors WHERE mailbox = \(id)), \(Date() - clockTolerance)) AS since
            ON CONFLICT (mailbox) DO UPDATE SET source = excluded.source, earliest = old.listed_at, link = NULL,
                review_link = NULL
            WHERE old.source <> excluded.source
            """)
    }

    /// Returns nil if the mailbox has changed meanwhile.
    static func read(for mailbox: Mailbox, id: String, in database: Database) async throws -> GraphCursor? {
        try await database.query("SELECT * FROM mail_deltas WHERE mailbox = \(id) AND source = \(source(of: mailbox))")
            .first?.decode(GraphCursor.self)
    }

    /// Stores a page's mails with the link that follows it. A known mail, which has changed or moved, stays as it is.
    func add(_ mails: [(id: String, receivedAt: Date)], next: String?, _ services: Services) async throws {
        try await add(mails, setting: "link = \(next)", services)
    }

    /// Does the same for a page of the review.
    /// - Parameter next: nil ends the review.
    func add(reviewed mails: [(id: String, receivedAt: Date)], next: String?, _ services: Services) async throws {
        try await add(mails, setting: "review_link = \(next), reviewed_at = \(services.now)", services)
    }

    private func add(
        _ mails: [(id: String, receivedAt: Date)], setting position: SQL, _ services: Services
    ) async throws {
        // The stored bound counts: this poll may have moved it, and deleted the ids before it.
        try await services.database.query(
            """
            WITH cursor AS (
                UPDATE mail_deltas SET \(sql: position)
                WHERE mailbox = \(mailbox) AND source = \(source) RETURNING mailbox, earliest)
            INSERT INTO mail_delta_items (mailbox, id, received_at, due_at)
            SELECT mailbox, id, time::timestamptz, \(services.now)
            FROM cursor, unnest(\(mails.map(\.id))::text[], \(mails.map { $0.receivedAt.ISO8601Format() })::text[])
                AS listed (id, time)
            WHERE time::timestamptz >= earliest
            ON CONFLICT DO NOTHING
            """)
    }

    /// Records that everything that was in the folder at this time has been listed, and deletes old ids.
    func complete(at time: Date, in database: Database) async throws {
        try await database.query(
            """
            WITH cursor AS (
                UPDATE mail_deltas SET earliest = greatest(earliest, \(time - Self.memory)),
                    listed_at = greatest(listed_at, \(time - Self.clockTolerance))
                WHERE mailbox = \(mailbox) AND source = \(source) RETURNING earliest)
            DELETE FROM mail_delta_items
            WHERE mailbox = \(mailbox) AND due_at IS NULL AND received_at < (SELECT earliest FROM cursor)
            """)
    }

    /// Returns the oldest mail that is due.
    func next(dueBy time: Date, in database: Database) async throws -> Item? {
        try await database.query(
            """
            SELECT id, received_at, failures FROM mail_delta_items
            WHERE mailbox = \(mailbox) AND due_at <= \(time) ORDER BY received_at, id LIMIT 1
            """
        ).first?.decode(Item.self)
    }

    /// - Parameter due: nil for a mail that has been fetched.
    func set(_ item: Item, failures: Int, due: Date?, in database: Database) async throws {
        try await database.query(
            """
            UPDATE mail_delta_items SET failures = \(failures), due_at = \(due)
            WHERE mailbox = \(mailbox) AND id = \(item.id)
            """)
    }

    /// Deletes a mail that is gone, so that it counts as new if it is listed again.
    func remove(_ item: Item, in database: Database) async throws {
        try await database.query("DELETE FROM mail_delta_items WHERE mailbox = \(mailbox) AND id = \(item.id)")
    }

    private static func source(of mailbox: Mailbox) -> String { "\(mailbox.ownAddress) \(mailbox.imapFolder)" }
}

import AppCore
import Channels
import Database
import Foundation
import JSONDocuments
import MailFormat
import MessageStore

struct FilteredMailRoutes: Sendable {
    private struct FilteredMail: APIModel {
        let id: String
        let mailbox: String
        let mailboxName: String?
        let reason: FilterReason
        let from: String?
        let fromName: String?
        let subject: String
        let time: Date
        let expiresAt: Date
    }

    private struct FilteredMailContent: APIModel {
        static let rules = ["attachments": FieldRule(note: "Their names.")]
        let mail: FilteredMail
        let text: String
        let attachments: [String]
    }

    private static let textLimit = 100_000

    let directory: MailboxDirectory
    let intake: MailIntake
    private var services: Services { intake.services }

    var routes: [Route] {
        let access = Access.permission(.reviewFilteredMail)
        let reason = Schema.Field.optional("reason", .choice(FilterReason.allCases.map(\.rawValue)))
        return [
            Route(
                .get, "/filtered-mail", "List spam, automatic replies and bounces, newest first", access: access,
                query: [reason, Route.search] + Route.paging, handler: list),
            Route(.get, "/filtered-mail/{id}", "Read a filtered mail as text", access: access, handler: read),
            Route(.get, "/filtered-mail/{id}/original", "Download a filtered mail", access: access, output: .bytes) {
                call, user in
                try await Attachments(services).download(
                    row(call, user).get("file"), conversations: [], owner: FilteredFolder.fileOwner, client: user.id)
            },
            Route(
                .post, "/filtered-mail/{id}/release", "Route a filtered mail to an agent", access: access,
                handler: release),
            Route(.delete, "/filtered-mail/{id}", "Delete a filtered mail", access: access) { call, user in
                try await FilteredFolder(services: services).delete(row(call, user).get("id"))
                return NoContent()
            },
        ]
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<FilteredMail> {
        let rows = try await services.database.query(
            """
            SELECT * FROM mail_filtered
            WHERE id < \(call.descendingCursor()) AND \(sql: Self.isVisible(to: user))
              AND reason = coalesce(\(call.query["reason"]), reason)
              AND concat_ws(' ', sender, sender_name, party, subject) ILIKE \(SQL.containing(call.query["q"] ?? ""))
            ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        var items: [FilteredMail] = []
        for row in rows { items.append(try await summary(row)) }
        return ItemList(items, limit: call.limit, cursor: \.id)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> FilteredMailContent {
        let row = try await row(call, user)
        let parsed = try await mail(row)?.parsed
        return FilteredMailContent(
            mail: try await summary(row), text: parsed?.text.storable(Self.textLimit) ?? "",
            attachments: parsed?.attachments.map(\.name) ?? [])
    }

    @Sendable private func release(_ call: Call, _ user: Principal) async throws -> NoContent {
        let row = try await row(call, user)
        let id: String = try row.get("mailbox")
        guard let mailbox = try await directory.mailbox(id) else {
            throw Problem.conflict("The mailbox '\(id)' no longer exists. Create it again, or download the original.")
        }
        guard let mail = try await mail(row) else {
            throw Problem.conflict("It cannot be read. Download the original.")
        }
        try await intake.route(mail, to: mailbox, id: id, isReleased: true)
        try await FilteredFolder(services: services).delete(row.get("id"))
        return NoContent()
    }

    private func row(_ call: Call, _ user: Principal) async throws -> Row {
        let rows = try await services.database.query(
            "SELECT * FROM mail_filtered WHERE id = \(Int(call["id"])) AND \(sql: Self.isVisible(to: user))")
        guard let row = rows.first else { throw Problem.notFound("such filtered mail") }
        return row
    }

    private func mail(_ row: Row) async throws -> ArrivedMail? {
        guard try row.get("reason") != FilterReason.unreadable.rawValue else { return nil }
        guard let bytes = try await services.files.get(row.get("file")) else {
            throw Problem.notFound("such filtered mail")
        }
        return try await ArrivedMail(bytes, now: row.get("time"))
    }

    private func summary(_ row: Row) async throws -> FilteredMail {
        let (mailbox, time): (String, Date) = try (row.get("mailbox"), row.get("time"))
        let name = try await directory.mailbox(mailbox)?.name
        return try FilteredMail(
            id: row.get("id"), mailbox: mailbox, mailboxName: name,
            reason: FilterReason(rawValue: row.get("reason")) ?? .spam, from: row.optional("sender"),
            fromName: row.optional("sender_name"), subject: row.get("subject"), time: time,
            expiresAt: time + FilteredFolder.retention)
    }

    private static func isVisible(to user: Principal) -> SQL {
        user.seesAllDivisions ? "true" : "division = ANY(\(user.divisions))"
    }
}

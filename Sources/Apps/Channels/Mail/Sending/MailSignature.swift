import AppCore
import Channels
import HTMLText
import JSONDocuments
import MailFormat
import Tables

/// The signature of an agent or a mailbox. An agent's own replaces that of the mailbox.
struct MailSignature: APIModel {
    static let lengthLimit = 2_000
    /// Leaves room for a logo as a `data:` address.
    static let htmlLimit = 60_000
    static let placeholderList = values(agent: "", mailbox: nil).keys.sorted().map { "{{\($0)}}" }
        .joined(separator: ", ")
    static let rules = [
        "text": FieldRule(.text(0...lengthLimit), note: "Empty for the mailbox's. Placeholders: \(placeholderList)."),
        "html": FieldRule(.text(0...htmlLimit), note: "Is sanitized, and replaces the text."),
    ]

    static let routes = [
        Route(.get, "/mail-signature", "Read your email signature", access: .permission(.useDesktop)) { call, user in
            try await ComposerStore(database: call.services.database).signature(of: user.id) ?? MailSignature(text: "")
        },
        Route(.put, "/mail-signature", "Set your email signature", access: .permission(.useDesktop)) {
            (call: Call, user: Principal, written: MailSignature) in
            try await written.checkHTML()
            let signature = try await written.filling([:])
            try await ComposerStore(database: call.services.database).setSignature(signature, of: user.id)
            return signature
        },
    ]

    let text: String
    var html: String?

    func problems() -> [FieldProblem] { Self.problems(of: text, at: "/text") }

    private func checkHTML() async throws {
        guard let html else { return }
        let found = try await FileWork.forSize(html.utf8.count).run { Self.problems(ofHTML: html, at: "/html") }
        guard found.isEmpty else { throw Problem.invalid(found) }
    }

    static func problems(of text: String, at pointer: String) -> [FieldProblem] {
        guard let unknown = text.filling(values(agent: "", mailbox: nil)).firstMatch(of: /\{\{[^{}]{0,64}\}\}/) else {
            return []
        }
        return [FieldProblem(pointer, "has the unknown placeholder \(unknown.0); use \(placeholderList)")]
    }

    static func problems(ofHTML html: String?, at pointer: String) -> [FieldProblem] {
        guard let html else { return [] }
        guard let safe = SafeHTML(html, keepsLayout: true) else { return [FieldProblem(pointer, SafeHTML.tooComplex)] }
        guard safe.remotePictures.isEmpty, safe.pictures.allSatisfy({ $0.contentId == nil }) else {
            return [
                FieldProblem(pointer, "must have each picture as a data: address of a PNG, JPEG, GIF or WebP image")
            ]
        }
        guard safe.text.unicodeScalars.count <= lengthLimit else {
            return [FieldProblem(pointer, "must have at most \(lengthLimit) characters of text")]
        }
        let filled = safe.replacingText { $0.filling(values(agent: "", mailbox: nil)) }.text
        guard filled.filling(values(agent: "", mailbox: nil)) == filled else {
            return [FieldProblem(pointer, "has a placeholder that is only partly formatted; format all of it")]
        }
        return problems(of: filled, at: pointer)
    }

    /// Returns the signature below this agent's mail from this mailbox.
    static func filled(
        for agent: String, named name: String, _ mailbox: Mailbox, _ services: Services
    ) async throws -> MailSignature? {
        let own = try await ComposerStore(database: services.database).signature(of: agent)
        let shared = MailSignature(text: mailbox.sending.signature ?? "", html: mailbox.sending.signatureHtml)
        let chosen = own.flatMap { $0.text.nonBlank == nil ? nil : $0 } ?? shared
        let filled = try await chosen.filling(values(agent: name, mailbox: mailbox))
        return filled.text.nonBlank == nil ? nil : filled
    }

    /// Sanitizes the HTML, and derives the text from it.
    private func filling(_ values: [String: String]) async throws -> MailSignature {
        guard let html = html?.nonBlank, let safe = try await SafeHTML.read(html, keepsLayout: true) else {
            return MailSignature(text: text.filling(values))
        }
        return try await FileWork.forSize(html.utf8.count).run { () -> MailSignature in
            let filled = safe.replacingText { $0.filling(values) }
            let words = filled.replacingPictures { _ in nil }.text
            return MailSignature(text: words.nonBlank ?? filled.text, html: filled.markup)
        }
    }

    private static func values(agent: String, mailbox: Mailbox?) -> [String: String] {
        [
            "agent.name": PersonName(agent).full, "agent.firstName": PersonName(agent).first ?? PersonName(agent).full,
            "mailbox.name": mailbox?.name ?? "", "mailbox.address": mailbox?.address ?? "",
        ]
    }
}

import AppCore
import ConfigurationBatches
import Cryptography
import Database
import Foundation
import JSONDocuments
import Primitives
import TandemSDK

/// A document with its unpublished edits, if it has any.
package struct Draft: Sendable {
    let id: String
    /// Both are without the id and without secrets.
    let live: JSONValue
    let document: JSONValue
    /// The secrets that the draft sets, encrypted, by field.
    let secrets: JSONValue

    /// Changes with the live document too, because a save takes that as its base.
    var tag: String {
        "\"\(Base64URL.encode(Digest.of(JSONValue.list([live, document, secrets]).encodedText)))\""
    }

    var isChanged: Bool { document != live || secrets != [:] }
}

/// A document that has unpublished edits.
struct DraftSummary: APIModel {
    let id: String
    let author: String
    let savedAt: Date
}

/// Reads, saves and publishes the drafts of one kind.
package struct DraftStore<Kind: DraftedKind>: Sendable {
    /// May refuse a change. It gets the draft's current entity tag.
    typealias Precondition = (String?) throws -> Void

    let published: ConfigurationStore<Kind>
    let services: Services
    let schema = Kind.schema

    package init(_ published: ConfigurationStore<Kind>, _ services: Services) {
        self.published = published
        self.services = services
    }

    func summaries(after cursor: String, limit: Int, for user: Principal) async throws -> [DraftSummary] {
        let stored: [DraftSummary] = try await services.database.query(
            """
            SELECT id, author, saved_at FROM configuration_drafts
            WHERE kind = \(Kind.info.path) AND part = 'document' AND id > \(cursor) ORDER BY id
            """
        ).decode()
        var found: [DraftSummary] = []
        for summary in stored where found.count < limit {
            if try await find(summary.id, for: user)?.isChanged == true { found.append(summary) }
        }
        return found
    }

    /// - Throws: a 404 ``Problem`` if the user may not see the document.
    func draft(_ id: String, for user: Principal) async throws -> Draft {
        guard let draft = try await find(id, for: user) else { throw Problem.notFound("\(Kind.info.singular) '\(id)'") }
        return draft
    }

    private func find(_ id: String, for user: Principal) async throws -> Draft? {
        guard let stored = try await published.export(id: id, after: "", limit: 1, for: user).first else { return nil }
        let live = stored.setting("id", to: nil)
        var parts: [String: JSONValue] = [:]
        let rows = try await services.database.query(
            "SELECT part, content::text FROM configuration_drafts WHERE kind = \(Kind.info.path) AND id = \(id)")
        for row in rows { parts[try row.get("part")] = try row.document("content") }
        let edited = JSONValue.rebased(
            parts["document"].map(schema.fillingDefaults), from: parts["base"].map(schema.fillingDefaults), onto: live)
        return Draft(
            id: id, live: live, document: schema.fillingDefaults(edited ?? live), secrets: parts["secrets"] ?? [:])
    }

    /// Stores a document that has the kind's shape. All other checks wait for publishing.
    func save(_ body: JSONValue, id: String, by user: Principal, check: Precondition) async throws -> Draft {
        let problems = schema.problems(of: body) + body.nulCharacters(at: "")
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        let given = schema.fillingDefaults(body)
        try published.requireOwnership(of: given["division"]?.text, by: user)
        return try await change(id, by: user, check: check) { old, transaction in
            var document = given
            var secrets: JSONValue = [:]
            for field in published.descriptor.secrets {
                let owner = try owner(of: field, id: id, in: given)
                let kept = old.secrets[field].flatMap {
                    services.secrets.open($0.text ?? "", for: owner) == nil ? nil : $0
                }
                let new = given[field]?.text.map { JSONValue.text(services.secrets.seal($0, for: owner)) }
                secrets = secrets.setting(field, to: new ?? kept)
                document = document.setting(field, to: nil)
            }
            let draft = Draft(id: id, live: old.live, document: document, secrets: secrets)
            try await Kind.discardDraft(id, in: transaction)
            if document != old.document {
                try await AuditLog.record(
                    kind: Kind.info.path, id: id, before: [:],
                    after: AuditLog.draftEntry(id, from: old.document, to: document), by: user, at: services.now,
                    in: transaction)
            }
            guard draft.isChanged else { return draft }
            for (part, content) in ["document": document, "base": old.live, "secrets": secrets] {
                try await transaction.query(
                    """
                    INSERT INTO configuration_drafts
                    VALUES (\(Kind.info.path), \(id), \(part), \(content.encodedText), \(user.name), \(services.now))
                    """)
            }
            return draft
        }
    }

    func discard(_ id: String, by user: Principal, check: Precondition) async throws -> Draft {
        try await change(id, by: user, check: check) { _, transaction in
            try await Kind.discardDraft(id, in: transaction)
            return try await draft(id, for: user)
        }
    }

    /// Replaces the live document, if the draft passes all checks.
    func publish(_ id: String, by user: Principal, check: Precondition) async throws -> Draft {
        let checked = try await draft(id, for: user)
        try published.requireOwnership(of: checked.live["division"]?.text, by: user)
        // A repeated request finds its own result.
        guard checked.isChanged else { return checked }
        try check(checked.tag)
        // These checks can take seconds, so they run outside the lock.
        let complete = try await withSecrets(checked.document, of: checked)
        let candidate = try Kind(json: complete, schema: schema)
        var problems = try await published.review(candidate, id: id, by: user).errors
        if problems.isEmpty { problems = try await candidate.problemsOfPublishing(services) }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        let result = try await change(id, by: user, check: check) { current, transaction in
            guard current.tag == checked.tag else {
                throw Problem.conflict("The draft changed while it was checked. Nothing was published. Try again.")
            }
            let entry = ApplyRequest.Entry(kind: Kind.info.path, id: id, document: try withOwnSecrets(current))
            _ = try await published.apply(entry, replacing: true, by: user)
            try await Kind.discardDraft(id, in: transaction)
            return try await draft(id, for: user)
        }
        // The store's own signal came before the commit.
        services.hub.publish(Signal("changed", on: ConfigurationStore<Kind>.topic))
        return result
    }

    /// Adds the draft's or else the live secrets to an edited document, unless it would send them elsewhere.
    package func withSecrets(
        _ document: JSONValue, ofDocument id: String, for user: Principal
    ) async throws -> JSONValue {
        guard let draft = try await find(id, for: user), draft.live["division"] == document["division"] else {
            return document
        }
        return try await withSecrets(document, of: draft)
    }

    private func withSecrets(_ document: JSONValue, of draft: Draft) async throws -> JSONValue {
        let own = try withOwnSecrets(Draft(id: draft.id, live: draft.live, document: document, secrets: draft.secrets))
        guard let live = try await published.document(draft.id, in: services.database),
            try live.secretDestination == destination(of: document)
        else { return own }
        let fields = try live.json()
        return published.descriptor.secrets.reduce(own) { $0.setting($1, to: $0[$1] ?? fields[$1]) }
    }

    private func withOwnSecrets(_ draft: Draft) throws -> JSONValue {
        try (draft.secrets.members ?? []).reduce(draft.document) { document, sealed in
            let owner = try owner(of: sealed.name, id: draft.id, in: document)
            let secret = services.secrets.open(sealed.value.text ?? "", for: owner)
            return document.setting(sealed.name, to: document[sealed.name] ?? secret.map(JSONValue.text))
        }
    }

    /// Includes the destination, so that a secret cannot be decrypted for another one.
    private func owner(of field: String, id: String, in document: JSONValue) throws -> String {
        try (["draft", Kind.info.path, id, field] + destination(of: document)).joined(separator: "/")
    }

    private func destination(of document: JSONValue) throws -> [String] {
        try TandemJSON.decode(Kind.self, from: schema.fillingDefaults(document).encoded).secretDestination
    }

    private func change(
        _ id: String, by user: Principal, check: Precondition, _ body: (Draft, Transaction) async throws -> Draft
    ) async throws -> Draft {
        try await services.database.enclosingTransaction { transaction in
            try await transaction.lock(ConfigurationStore<Kind>.topic)
            let old = try await draft(id, for: user)
            try published.requireOwnership(of: old.live["division"]?.text, by: user)
            try check(old.tag)
            return try await body(old, transaction)
        }
    }
}

import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// A request for one schema or table: its record, the caller's rights, and the commit of a change.
struct RuleCall {
    var id: RuleID
    let request: APIRequest
    let services: APIServices
    var editor: RuleEditor

    init(_ kind: RuleID.Kind, _ request: APIRequest, _ services: APIServices, on centre: CentreState) {
        id = RuleID(kind, request.parameter("id"))
        self.request = request
        self.services = services
        editor = RuleEditor(services.useCases, on: centre, by: services.author(of: request))
    }

    var body: JSONValue { request.body }
    var centre: CentreState { editor.centre }
    var revision: UInt64? { centre.rules[id]?.version }
    var title: String { "\(id.kind.noun) '\(id.key.prefix(64))'" }

    func record() throws(Problem) -> RuleRecord {
        guard let record = centre.rules[id]?.document, request.principal.sees(division: record.division) else {
            throw .notFound(title)
        }
        return record
    }

    /// Returns the version that the body or the query names: a number, `latest` or `draft`.
    func versionName(or standard: String) -> String {
        body["version"]?.integer.map { String($0) } ?? body["version"]?.text ?? request.query["version"] ?? standard
    }

    /// Returns a published version by its number, or the latest.
    func version(_ name: String) throws(Problem) -> RuleVersion {
        let record = try record()
        if name == "latest" {
            if let latest = record.latest { return latest }
            throw Problem(
                409, "not-published", "There is no published version", "The \(title) is a draft. Publish it first.")
        }
        guard let version = record.versions.first(where: { $0.number == Int(name) }) else {
            throw .notFound("version '\(name.prefix(64))' of the \(title)")
        }
        return version
    }

    func document(_ name: String = "draft") async throws -> RuleDocument {
        try await editor.document(name == "draft" ? record().draft.content : version(name).revision.content, of: id)
    }

    /// Checks the caller's divisions and the request's preconditions before a change, and returns the record's
    /// division.
    func authorizeChange() throws(Problem) -> String {
        let division = try record().division
        try request.principal.requireManaging("The \(title)", in: division)
        _ = try request.expectedVersion(current: revision)
        return division
    }

    /// Saves a draft, and creates the record if there is none.
    mutating func save(_ json: JSONValue) async throws -> APIAnswer {
        let division = try authorizeSaving(json)
        let document = RuleDocument(id.kind, json)
        return try await commit(editor.drafting(document, as: id, in: division), draft: document)
    }

    /// Creates the record with this version as its latest, or adds an earlier version that it lacks.
    mutating func insert(_ json: JSONValue, asVersion number: Int, note: String?) async throws -> APIAnswer {
        let division = try authorizeSaving(json)
        if let record = centre.rules[id]?.document {
            guard division == record.division else {
                throw Problem.invalid("/document/division", "must be the division of the \(title)")
            }
            guard number < record.latest?.number ?? 0, !record.versions.contains(where: { $0.number == number }) else {
                throw Problem.conflict("The \(title) can only get a version that it lacks, below its latest")
            }
            guard record.versions.count < RuleRecord.versionLimit else {
                throw Problem.conflict("The \(title) has \(RuleRecord.versionLimit) versions, which is the limit")
            }
        }
        let document = RuleDocument(id.kind, json)
        return try await commit(editor.inserting(document, asVersion: number, of: id, in: division, note: note))
    }

    /// Checks the id, the caller's rights and the preconditions, and returns the document's division.
    private func authorizeSaving(_ json: JSONValue) throws -> String {
        try services.requireFormat(ofRules: json)
        if let problem = Schema.identifier.problems(of: .text(id.key)).first {
            throw Problem.invalid("/id", problem.detail)
        }
        guard json["id"]?.text ?? id.key == id.key else {
            throw Problem.invalid("/id", "must be the id of the path, '\(id.key)'")
        }
        let division = json["division"]?.text ?? ""
        if revision == nil {
            _ = try request.expectedVersion(current: nil)
        } else if try authorizeChange() != division {
            // A move also affects the published versions.
            try request.principal.require(oneOf: .rulePublishers)
        }
        try request.principal.requireManaging("The \(title)", in: division)
        return division
    }

    /// - Parameter draft: the record's draft, if the caller has read it.
    mutating func commit(_ record: RuleRecord, draft: RuleDocument? = nil) async throws -> APIAnswer {
        try await requireCheckedReferences(of: record)
        let draft = if let draft { draft } else { try await editor.document(record.draft.content, of: id) }
        let reply = try await editor.commit(record, as: id)
        guard case .stored(let version, let isNew) = reply else { throw Problem(reply, missing: .notFound(title)) }
        editor.centre.apply(CentreChange(version: version, what: .rules(id, record)), at: services.now)
        try await services.awaitConfiguration(version: version)
        return try answer(draft: draft, isNew: isNew)
    }

    /// - Parameter record: nil for a deletion.
    func requireCheckedReferences(of record: RuleRecord?) async throws {
        try await services.requireCheckedReferences(of: .rules(id, record), in: centre, isForced: request.isForced)
    }

    func answer(draft: RuleDocument, isNew: Bool = false) throws -> APIAnswer {
        let document = draft.json.in(division: try record().division)
        let summary = RuleBody.summary(of: id, in: centre, for: request.principal) ?? [:]
        let answer = tagged(APIAnswer(isNew ? 201 : 200, summary.setting("document", to: document)))
        return isNew ? answer.with("Location", "\(Route.base)/\(id.kind.plural)/\(id.key)") : answer
    }

    func tagged(_ answer: APIAnswer) -> APIAnswer { revision.map(answer.tagged) ?? answer }
}

extension APIServices {
    /// Refuses a schema or table that some node could not evaluate.
    func requireFormat(ofRules document: JSONValue) throws(Problem) {
        try require(.v24, for: "decision tables")
        guard document.items(at: "attributes").contains(where: { $0["source"] != nil }) else { return }
        try require(.v25, for: "attributes with a source")
    }
}

extension RuleID.Kind {
    var plural: String { self == .schema ? "rules-schemas" : "decision-tables" }
    var noun: String { self == .schema ? "rules schema" : "decision table" }
    var document: Schema { self == .schema ? .rulesSchemaDocument : .tableDocument }
    /// The roles that may save drafts.
    var authors: [Role] { self == .schema ? .rulePublishers : .rulePublishers + [.supervisor] }
}

extension [Role] {
    static let ruleReaders: [Role] = configurationReaders + [.channel]
    static let rulePublishers: [Role] = [.admin, .rulesAuthor]
}

extension Problem {
    init(_ refusal: RuleRefusal) {
        switch refusal {
        case .invalid(let problems): self = .invalid(problems)
        case .failed(let detail): self.init(409, "decision-failed", "The table gave no usable result", detail)
        case .lost(let id):
            self = .conflict(
                "The cluster has lost a document of the \(id.kind.noun) '\(id.key)'. Restore a backup, or save and publish it again"
            )
        }
    }
}

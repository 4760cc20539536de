internal import JSONDocuments
import Primitives
import Routing

/// Schemas, tables and their versions in JSON.
enum RuleBody {
    private static let userLimit = 100

    static func summary(of id: RuleID, in centre: CentreState, for principal: Principal) -> JSONValue? {
        guard let stored = centre.rules[id] else { return nil }
        let users = centre.users(of: id).filter { principal.sees(division: $0.division) }.prefix(userLimit)
        return status(of: id, stored.document)
            .setting("schemaOutdated", to: centre.hasNewerSchema(than: stored.document.latest) ? true : nil)
            .setting("revision", to: .whole(stored.version))
            .setting("usedBy", to: .list(users.map { ["kind": .text($0.kind), "id": .text($0.id)] }))
    }

    /// The audit has the digest of the draft instead of its rows.
    static func audited(_ id: RuleID, _ record: RuleRecord) -> JSONValue {
        let latest = record.latest.map(version)
        return status(of: id, record).setting("draftDigest", to: .text(String(record.draft.content.digest, radix: 16)))
            .setting("note", to: latest?["note"]).setting("rolledBackFrom", to: latest?["rolledBackFrom"])
    }

    private static func status(of id: RuleID, _ record: RuleRecord) -> JSONValue {
        let state = record.latest == nil ? "draft" : record.hasUnpublishedChanges ? "changed" : "published"
        let latest = record.latest.map(version)
        let fields = JSONValue.fields([
            "id": .text(id.key), "name": .text(record.name), "description": record.details.map(JSONValue.text),
            "schema": record.draft.schema.map(JSONValue.text), "size": .whole(record.draft.size), "state": .text(state),
            "publishedVersion": latest?["version"], "publishedAt": latest?["publishedAt"],
            "publishedBy": latest?["author"],
            "updatedAt": .time(record.draft.time), "updatedBy": .text(record.draft.author),
        ])
        return fields.in(division: record.division)
    }

    static func version(_ version: RuleVersion) -> JSONValue {
        let restored: JSONValue? = version.rolledBackFrom > 0 ? .whole(version.rolledBackFrom) : nil
        let schema: JSONValue? = version.schema.map { .whole($0.version) }
        return .fields([
            "version": .whole(version.number), "author": .text(version.revision.author),
            "publishedAt": .time(version.revision.time), "note": version.note.map(JSONValue.text),
            "rolledBackFrom": restored, "schemaVersion": schema, "size": .whole(version.revision.size),
        ])
    }

    static func usage(_ usage: TableUsage, version: Int) -> JSONValue {
        let divisor = max(1, usage.evaluations)
        let latency: JSONValue = [
            "meanMicroseconds": .whole(usage.latency.sum / divisor),
            "p50Microseconds": .whole(usage.latency.quantile(0.5) ?? 0),
            "p99Microseconds": .whole(usage.latency.quantile(0.99) ?? 0),
        ]
        let share = Double(usage.noMatch) / Double(divisor)
        let last: Instant? = usage.evaluations > 0 ? usage.last : nil
        return .fields([
            "version": .whole(version), "evaluations": .whole(usage.evaluations), "noMatch": .whole(usage.noMatch),
            "noMatchShare": .number(share), "failed": .whole(usage.failed), "lastEvaluatedAt": .time(last),
            "latency": latency,
        ])
    }

    static func decisions(_ decisions: [TableDecision]) -> JSONValue? {
        let items = decisions.map { decision -> JSONValue in
            let rows: [JSONValue] = decision.rows.map { .whole($0) }
            return ["table": .text(decision.table), "version": .whole(decision.version), "rows": .list(rows)]
        }
        return items.isEmpty ? nil : .list(items)
    }

    static func decision(_ body: JSONValue) -> TableDecision {
        let rows: [Int] = (body["rows"]?.list ?? []).map { Int($0.integer ?? 0) }
        return TableDecision(table: body["table"]?.text ?? "", version: Int(body["version"]?.integer ?? 0), rows: rows)
    }
}

extension CentreState {
    /// Whether the schema of a table's version has changed since that version was published.
    func hasNewerSchema(than version: RuleVersion?) -> Bool {
        guard let schema = version?.revision.schema else { return false }
        return rules[RuleID(.schema, schema)]?.document.latest?.revision.content != version?.schema?.content
    }
}

extension JSONValue {
    static func whole(_ number: some BinaryInteger) -> JSONValue { .integer(Int64(clamping: number)) }

    func `in`(division: String) -> JSONValue { setting("division", to: division.isEmpty ? nil : .text(division)) }
}

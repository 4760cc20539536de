import Primitives
import Routing

/// Rules schemas and decision tables.
extension Samples {
    static let table = RuleID(.table, "t")

    static var ruleRecord: RuleRecord {
        var record = RuleRecord(draft: RuleRevision(RuleContent(of: [1]), schema: "s", size: 2, by: "a", at: time))
        var version = RuleVersion(3, RuleRevision(RuleContent(of: [2]), schema: "s", size: 1, by: "b", at: time))
        version.schema = SchemaSnapshot(version: 1, content: RuleContent(of: [3]))
        (version.note, version.rolledBackFrom) = ("n", 1)
        (record.name, record.division, record.versions) = ("T", "d", [version])
        return record
    }

    private static var usage: TableUsage {
        var usage = TableUsage()
        for rows in [nil, [], [4, 2]] as [[Int]?] { usage.count(rows: rows, taking: .microseconds(9), at: time) }
        return usage
    }

    static let ruleDataCommands: [RuleDataCommand] = [
        .read, .store(.chunk([1])), .count(usage), .due, .unused(stored: time),
    ]
    static let ruleDataEvents: [RuleDataEvent] = [
        .stored(.usage(usage)), .counted(usage), .reviewed(next: time), .foundUnused, .deleted,
    ]
    static let ruleDataStates = [NamedState<RuleDataState>("of usage", key: "k", Array(ruleDataEvents.dropLast()))]
}

import AppCore
import Database
import Foundation
import Synchronization

/// Lists the interactions or tasks that started in a period, or those behind a figure.
struct InteractionList {
    struct Column {
        let column: ReportColumn
        private let value: @Sendable (QueryPlan) -> SQL
        /// Whether the value is an aggregate over the entries that the user may see.
        let isOfLegs: Bool

        init(_ id: String, _ title: String, _ type: ReportColumn.Kind, _ sql: String, ofLegs note: String? = nil) {
            column = ReportColumn(id: id, title: title, type: type, description: note)
            value = { _ in "\(raw: sql)" }
            isOfLegs = note != nil
        }

        init(_ id: String, _ title: String, _ type: ReportColumn.Kind, _ value: @escaping @Sendable (QueryPlan) -> SQL)
        {
            column = ReportColumn(id: id, title: title, type: type)
            self.value = value
            isOfLegs = false
        }

        /// Continues a SELECT list.
        func sql(for plan: QueryPlan) -> SQL { ", \(sql: value(plan)) AS \(identifier: column.id)" }
    }

    static let added = Mutex<[Column]>([])
    private static var all: [Column] { standard + ofResolution + added.withLock { $0 } }
    private static let standard: [Column] = [
        Column("startedAt", "Started", .time, ReportRow.text(ofTime: "i.began")),
        Column("endedAt", "Ended", .time, ReportRow.text(ofTime: "i.ended")),
        Column("conversation", "Conversation", .text, "i.conversation"),
        Column("mediaType", "Medium", .text, "i.media"),
        Column("channel", "Channel", .text, ReportDimension.channel.label(of: "i.channel")),
        Column("direction", "Direction", .text, "i.direction"),
        Column("queue", "Queue", .text, joined(.queue), ofLegs: "The queues that it entered, in order."),
        Column(
            "agent", "Agent", .text, joined(.agent) + " FILTER (WHERE answered IS NOT NULL)",
            ofLegs: "The agents who took part, in order."),
        Column(
            "skill", "Skills", .text, "string_agg(DISTINCT \(skillNames), '; ')",
            ofLegs: "The skills and languages that it needed."),
        Column("wrapUpCode", "Wrap-up code", .text, joined(.wrapUpCode), ofLegs: "The code of each agent's part."),
        Column("endReason", "End reason", .text, "nullif(i.reason, '')"),
        Column("durationSeconds", "Duration", .seconds, "extract(epoch FROM i.ended - i.began)"),
        Column(
            "waitSeconds", "Wait", .seconds, "sum(wait) FILTER (WHERE counted) / 1000",
            ofLegs: "The sum of its ended waits."),
        Column(
            "handleSeconds", "Handle time", .seconds, "sum(talk + hold + wrapup) / 1000",
            ofLegs: "Talk, hold and after-contact work of the finished parts."),
        Column(
            "transfers", "Transfers", .count, "count(*) FILTER (WHERE transferred)",
            ofLegs: "Blind and consult transfers."),
        Column(
            "consults", "Consults", .count, "count(answered) FILTER (WHERE role = 'consult')",
            ofLegs: "Accepted consults."),
        Column(
            "consultTransfers", "Consult transfers", .count, "count(*) FILTER (WHERE role = 'consult' AND counted)",
            ofLegs: "Consults after which the consulted agent took over."),
        Column("messages", "Messages", .count, "i.messages"),
        Column("messagesReceived", "Messages received", .count, messages(if: "sender = 'customer'")),
        Column("messagesSent", "Messages sent", .count, messages(if: "sender = 'agent'")),
        Column("messagesFailed", "Messages failed", .count, messages(if: "failed")),
    ]
    private static let skillNames =
        "(SELECT string_agg(\(Names.sql("skill", of: "item")), ', ') FROM unnest(skills) AS item)"
    private static let legs = "report_legs WHERE conversation = i.conversation AND interaction = i.number"

    static var columns: [ReportColumn] { all.map(\.column) }

    let run: QueryRun

    private var plan: QueryPlan { run.plan }
    private var source: FactSource { plan.view.listsTasks ? .tasks : .interactions }

    func fill(_ page: inout ReportPage) async throws {
        page.deletedBefore = try await run.horizon(of: [source.table])
        let matches = try await matches()
        let (column, isDescending) = plan.sort ?? ("startedAt", true)
        let direction = isDescending ? "DESC" : "ASC"
        let order = "i.began \(direction), i.conversation \(direction), i.number \(direction)"
        let offset = column == "startedAt" ? nil : try plan.offset()
        let statement: SQL
        if let offset {
            statement = """
                \(sql: select(plan.columns, from: matches)) ORDER BY \(identifier: column) \(raw: direction) NULLS LAST,
                \(raw: order) OFFSET \(offset) LIMIT \(plan.limit + 1)
                """
        } else {
            let next: SQL = """
                SELECT * FROM (\(sql: matches)) AS i WHERE \(sql: try afterCursor(isDescending ? "<" : ">"))
                ORDER BY \(raw: order) LIMIT \(plan.limit + 1)
                """
            statement = "\(sql: select(plan.columns, from: next)) ORDER BY \(raw: order)"
        }
        let rows = try await run.query(statement)
        page.rows = try rows.prefix(plan.limit).map { try ReportRow($0, columns: plan.columns, keys: ["conversation"]) }
        if rows.count > plan.limit {
            page.nextCursor = try offset.map { String($0 + plan.limit) } ?? rows[plan.limit - 1].get("position")
        }
        guard plan.query.cursor == nil else { return }
        let count: SQL = "SELECT count(*) FROM (\(sql: matches)) AS i"
        page.rowCount = page.nextCursor == nil ? rows.count : try await run.query(count)[0].get("count", as: Int.self)
    }

    /// Returns the interactions of one conversation that the user may see, with all columns.
    func rows(of conversation: ReportedConversation) async throws -> [ReportRow] {
        try await run.query("\(sql: select(Self.columns, from: filtered(conversation.interactions))) ORDER BY i.number")
            .map { try ReportRow($0, columns: Self.columns, keys: ["conversation", "number"]) }
    }

    private func matches() async throws -> SQL {
        var period = run.period
        guard let figure = plan.figure, let number = figure.source.interactionColumn else {
            try await run.requireFewFacts(of: source, in: period.sql)
            return filtered("began >= \(period.from) AND began < \(period.to)")
        }
        let measure = figure.metric.measure
        var isInInterval: SQL = "true"
        if let start = figure.intervalStart, let interval = plan.query.interval {
            isInInterval = "\(raw: interval.start(of: measure.time)) = \(start)"
            period.from = max(period.from, start - 7_200)
            period.to = min(period.to, start + (interval.seconds + 7_200))
        }
        try await run.requireFewFacts(of: figure.source, in: period.sql)
        return """
            SELECT * FROM \(raw: source.table) JOIN (
                SELECT conversation, \(raw: number) AS number,
                    \(raw: measure.overFacts) / \(measure.type == .seconds ? 1_000 : 1) AS contribution
                FROM \(sql: figure.source.rows(in: period.sql))\(sql: plan.lookups(at: measure.time))
                WHERE (\(raw: measure.condition)) AND \(raw: Subtotals.isInPeriod(measure.time))
                    AND \(sql: isInInterval) AND \(sql: plan.filters.sql)
                GROUP BY 1, 2) AS counted USING (conversation, number)
            """
    }

    /// One leg must meet all filters on legs. An interaction belongs to its own division and to those of its queues.
    private func filtered(_ condition: SQL) -> SQL {
        let rows: SQL = """
            SELECT i.*, NULL::float8 AS contribution FROM \(raw: source.table) AS i\(sql: plan.lookups(at: "began"))
            WHERE \(sql: condition)
            """
        if plan.view.listsTasks { return "\(sql: rows) AND \(sql: plan.filters.sql)" }
        let own =
            ["media", "channel", "direction", "reason"]
            + plan.filters.map(\.dimension).filter { $0.lookup != nil || $0.column.hasPrefix("(") }.map(\.column)
        let ofLegs = plan.filters.filter { !own.contains($0.dimension.column) }
        let isOwnEnough = ofLegs.allSatisfy { $0.dimension.column == "division" }
        return """
            \(sql: rows) AND \(sql: plan.filters.filter { own.contains($0.dimension.column) }.sql)
                AND (\(sql: isOwnEnough ? ofLegs.sql : "false")
                    OR EXISTS (SELECT FROM \(raw: Self.legs) AND \(sql: ofLegs.sql)))
            """
    }

    private func select(_ columns: [ReportColumn], from interactions: SQL) -> SQL {
        let available = plan.view.listsTasks ? Self.ofTasks : Self.all
        let chosen = available.filter { column in columns.contains { $0.id == column.column.id } }
        let own = chosen.filter { !$0.isOfLegs }.map { $0.sql(for: plan) }.joined("")
        let ofLegs = chosen.filter(\.isOfLegs).map { $0.sql(for: plan) }.joined("")
        return """
            SELECT \(sql: ReportedConversation.key) AS "key.conversation", i.number AS "key.number",
                i.contribution, leg.* \(sql: own),
                concat_ws(' ', (extract(epoch FROM i.began) * 1000)::bigint, i.number, i.conversation) AS position
            FROM (\(sql: interactions)) AS i, LATERAL (
                SELECT count(*) \(sql: ofLegs) FROM \(raw: Self.legs) AND part = 0 AND \(sql: plan.access.sql)) AS leg
            """
    }

    /// In order of time, the cursor names the last row, so that new interactions shift no page.
    private func afterCursor(_ comparison: String) throws -> SQL {
        guard let words = plan.query.cursor?.split(separator: " ").map(String.init) else { return "true" }
        guard words.count == 3, words[0].count < 15, let time = UInt(words[0]), let number = Int32(words[1]) else {
            throw QueryPlan.invalidCursor
        }
        return """
            (began, conversation, number) \(raw: comparison) (to_timestamp(\(Int(time)) / 1000.0), \(words[2]),
                \(Int(number)))
            """
    }

    private static func messages(if condition: String) -> String {
        """
        (SELECT count(*) FROM report_messages WHERE conversation = i.conversation AND interaction = i.number
            AND \(condition))
        """
    }

    private static func joined(_ dimension: ReportDimension) -> String {
        "string_agg(\(dimension.label(of: dimension.column)), ', ' ORDER BY ticket)"
    }
}

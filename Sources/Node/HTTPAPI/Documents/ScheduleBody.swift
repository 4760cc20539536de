internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

/// Opening hours in JSON: single or recurring periods, in the local time of a zone.
enum ScheduleBody {
    static func span(_ opening: OpeningHours.Opening) -> [JSONValue.Member] {
        JSONValue.fields([
            "start": .text(Timestamp.text(opening.start)), "end": .text(Timestamp.text(opening.end)),
            "recurrence": opening.recurrence.map { .text($0.text) },
        ]).members ?? []
    }

    static func checkZone(_ body: JSONValue, _ services: APIServices) -> [FieldProblem] {
        guard services.zones(body["timeZone"]?.text ?? "") == nil else { return [] }
        return [FieldProblem("/timeZone", "is no IANA time zone, such as Europe/Zurich")]
    }

    /// The longest recurring period and the longest single period, in days.
    private static let longest: (again: Int64, once: Int64) = (31, 366)

    static func opening(_ item: JSONValue, _ pointer: String, _ problems: inout [FieldProblem]) -> OpeningHours.Opening?
    {
        func note(_ pointer: String, _ detail: String) { problems.append(FieldProblem(pointer, detail)) }
        let format = "must be a time by the wall clock, as 2026-01-31T08:00"
        let start = item["start"]?.text.flatMap(Timestamp.civil)
        let end = item["end"]?.text.flatMap(Timestamp.civil)
        if start == nil { note("\(pointer)/start", format) }
        if end == nil { note("\(pointer)/end", format) }
        var rule: Recurrence?
        if let text = item["recurrence"]?.text {
            do { rule = try Recurrence(text: text) } catch { note("\(pointer)/recurrence", error.text) }
        }
        if rule?.hasSurplusNumbers == true { note("\(pointer)/recurrence", "INTERVAL and COUNT take one number each") }
        guard let start, let end else { return nil }
        if end <= start {
            note("\(pointer)/end", "must be after the start")
        } else if end.day - start.day > (rule == nil ? Self.longest.once : Self.longest.again) {
            note("\(pointer)/end", "is more than \(rule == nil ? Self.longest.once : Self.longest.again) days later")
        }
        if let rule, !rule.happens(from: start) { note("\(pointer)/recurrence", "never comes true") }
        return OpeningHours.Opening(start: start, end: end, recurrence: rule)
    }
}

extension JSONCodec<OpeningHours.Opening> {
    static var opening: Self { Self(.opening, checking: ScheduleBody.opening) { .object(ScheduleBody.span($0)) } }
}

internal import JSONDocuments
import Primitives
import Routing

/// Opening hours in JSON: spans by the wall clock of a zone, once or again and again.
struct ScheduleBody {
    private(set) var problems: [FieldProblem] = []

    static func view(_ document: ScheduleDocument, id: String) -> JSONValue {
        [
            "id": .text(id), "name": .text(document.name), "timeZone": .text(document.hours.zone),
            "openings": .list(document.hours.openings.map { .object(span($0)) }),
        ]
    }

    static func span(_ opening: OpeningHours.Opening) -> [JSONValue.Member] {
        JSONValue.fields([
            "start": .text(Timestamp.text(opening.start)), "end": .text(Timestamp.text(opening.end)),
            "recurrence": opening.recurrence.map { .text($0.text) },
        ]).members ?? []
    }

    /// - Parameter zones: what is known of a zone by its name.
    /// - Throws: a 422 problem with every field that makes no sense.
    static func document(_ body: JSONValue, _ zones: (String) -> ZoneOffsets?) throws(Problem) -> ScheduleDocument {
        var reading = ScheduleBody()
        let zone = body["timeZone"]?.text ?? ""
        if zones(zone) == nil { reading.note("/timeZone", "is no IANA time zone, such as Europe/Zurich") }
        let openings = (body["openings"]?.list ?? []).enumerated().compactMap { reading.span($1, "/openings/\($0)") }
        guard reading.problems.isEmpty else { throw .invalid(reading.problems) }
        return ScheduleDocument(name: body["name"]?.text ?? "", hours: OpeningHours(zone: zone, openings: openings))
    }

    private mutating func note(_ pointer: String, _ detail: String) { problems.append(FieldProblem(pointer, detail)) }

    /// How long one may last, in days: what recurs, and what does not.
    private static let longest: (again: Int64, once: Int64) = (31, 366)

    mutating func span(_ item: JSONValue, _ pointer: String) -> OpeningHours.Opening? {
        let format = "must be a time by the wall clock, as 2026-01-31T08:00"
        let start = item["start"]?.text.flatMap(Timestamp.civil)
        let end = item["end"]?.text.flatMap(Timestamp.civil)
        if start == nil { note("\(pointer)/start", format) }
        if end == nil { note("\(pointer)/end", format) }
        var rule: Recurrence?
        if let text = item["recurrence"]?.text {
            do { rule = try Recurrence(text: text) } catch { note("\(pointer)/recurrence", error.text) }
        }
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

import AppCore
import Database
import JSONDocuments

/// One step of a journey: the events of a type that pass all filters.
struct JourneyNode: APIModel, Equatable {
    enum Outcome: String, Choice {
        case selfService, escalation, transfer, error
    }

    static let rules = [
        "id": FieldRule(.identifier), "name": FieldRule(.text(1...60)),
        "filters": FieldRule(standard: [], count: 0...10),
        "outcome": FieldRule(note: "Customers who reach the node count towards this outcome."),
    ]

    let id: String
    let name: String?
    let eventType: AnalysisEvent.Kind
    let filters: [JourneyFilter]
    let outcome: Outcome?

    /// The test for a row of `journey_events`.
    var condition: SQL { (["type = \(eventType.rawValue)"] + filters.map(\.condition)).joined(" AND ") }
}

struct JourneyFilter: APIModel, Equatable {
    enum Comparison: String, Choice {
        case `is`, isNot, contains, atLeast, atMost
    }

    static let rules = [
        "property": FieldRule(.text(1...64)), "comparison": FieldRule(standard: "is"),
        "values": FieldRule(.text(1...200), note: "Alternatives, or one number for atLeast and atMost.", count: 1...50),
    ]
    private static let number = "^-?[0-9]+([.][0-9]+)?$"

    let property: String
    let comparison: Comparison
    let values: [String]

    var isValid: Bool {
        guard comparison == .atLeast || comparison == .atMost else { return true }
        let pattern = try? Regex(Self.number).matchingSemantics(.unicodeScalar)
        return values.count == 1 && (try? pattern?.wholeMatch(in: values[0])) != nil
    }

    var condition: SQL {
        let text: SQL = "coalesce(properties->>\(property)::text, '')"
        let number: SQL = "CASE WHEN \(sql: text) ~ \(Self.number) THEN \(sql: text)::numeric END"
        switch comparison {
        case .is: return "\(sql: text) = ANY(\(values))"
        case .isNot: return "\(sql: text) <> ALL(\(values))"
        case .contains: return "\(sql: text) ILIKE ANY(\(values.map(SQL.containing)))"
        case .atLeast: return "\(sql: number) >= \(values[0])::numeric"
        case .atMost: return "\(sql: number) <= \(values[0])::numeric"
        }
    }
}

/// Requires an event of the node `to` after one of the node `from`.
struct JourneyConnector: APIModel, Equatable {
    static let rules = [
        "from": FieldRule(.identifier), "to": FieldRule(.identifier), "sameConversation": FieldRule(standard: false),
        "withinSeconds": FieldRule(.integer(1...31_622_400), note: "The longest time between the two events."),
    ]

    let from: String
    let to: String
    let withinSeconds: Int?
    let sameConversation: Bool
}

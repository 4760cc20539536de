import AppCore
import Foundation
import JSONDocuments

/// A past visit from another system.
struct ImportedVisit: APIModel {
    static let rules = [
        "id": FieldRule(.identifier, note: "Your id of the visit. A repetition is ignored."),
        "startedAt": FieldRule(.time), "returning": FieldRule(standard: false),
        "userAgent": FieldRule(.text(0...500), standard: ""), "origin": FieldRule(standard: [:]),
        "events": FieldRule(count: 1...200),
    ]

    let id: String
    let startedAt: Date
    let returning: Bool
    let userAgent: String
    let origin: VisitOrigin
    let events: [VisitEvent]
}

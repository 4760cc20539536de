import AppCore
import Foundation

struct TimedVisitEvent: APIModel {
    let time: Date
    let type: String
    let attributes: [String: String]
}

struct VisitDetail: APIModel {
    static let rules = [
        "events": FieldRule(note: "The newest 200, newest first."),
        "otherVisits": FieldRule(note: "The newest 20 of this browser and of the same customer, on this site."),
    ]
    let visit: SiteVisit
    let events: [TimedVisitEvent]
    let otherVisits: [SiteVisit]
}

struct RecentVisits: APIModel {
    static let rules = ["items": FieldRule(note: "The most recently active first.")]
    let total: Int
    let items: [SiteVisit]
}

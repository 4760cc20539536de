/// The yes-or-no facts of a visit so far, from which its scores are computed.
package struct VisitSigns: Codable, Sendable {
    private static let limit = 100

    private var lasting: Set<String> = []
    /// The sign of the latest event.
    private var latest: String?
    private(set) var pageViews = 0

    package init(_ attributes: [String: String], isReturning: Bool) {
        for name in ["device", "referrer", "utmSource", "utmCampaign"] {
            if let value = attributes[name] { lasting.insert("\(name):\(value.lowercased())") }
        }
        if isReturning { lasting.insert("returning:") }
    }

    package var all: [String] {
        Array(lasting) + (latest.map { ["latest:\($0)"] } ?? [])
            + [2, 4, 8].filter { pageViews >= $0 }.map { "pages:\($0)" }
    }

    package mutating func add(_ event: VisitEvent) {
        var signs = ["event:\(event.type)"]
        switch event.standard {
        case .pageView:
            signs = ["page:\(event.attributes["path"] ?? "")"]
            pageViews += 1
        case .search: signs.append("search:\(event.attributes["query"]?.lowercased() ?? "")")
        case .formSubmit: signs.append("form:\(event.attributes["form"] ?? "")")
        default: break
        }
        latest = signs[0]
        if lasting.count < Self.limit { lasting.formUnion(signs) }
    }

    static func describe(_ sign: String) -> String {
        let kind = sign.prefix { $0 != ":" }
        let value = String(sign.drop { $0 != ":" }.dropFirst())
        switch kind {
        case "device": return "Uses a \(value) device"
        case "referrer": return "Came from \(value)"
        case "utmSource": return "Came from the source \(value)"
        case "utmCampaign": return "Came from the campaign \(value)"
        case "returning": return "Has visited before"
        case "pages": return "Viewed \(value) pages or more"
        case "page": return "Viewed \(value)"
        case "search": return "Searched for “\(value)”"
        case "form": return "Submitted the form \(value)"
        case "latest":
            return value.hasPrefix("page:") ? "Is on \(value.dropFirst(5))" : "Last event: \(value.dropFirst(6))"
        default: return "Had the event \(value)"
        }
    }
}

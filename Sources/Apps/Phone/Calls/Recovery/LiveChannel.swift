import CallControl
import Foundation
import JSONDocuments
import PhoneSetup

/// A channel as Asterisk lists it.
struct LiveChannel {
    let id: String
    let isUp: Bool
    let bridge: String?
    let dialled: String
    let createdAt: Date
    /// The answered party on the channel.
    private(set) var party: Party
    private let isInApplication: Bool

    init(_ json: JSONValue, bridges: [JSONValue], plan: DialPlan, now: Date) {
        let id = json["id"]?.text ?? ""
        self.id = id
        isUp = json["state"] == "Up"
        bridge = bridges.first { $0["channels"]?.list?.contains(.text(id)) == true }?["id"]?.text
        dialled = json["dialplan"]?["exten"]?.text ?? ""
        isInApplication = json["dialplan"]?["app_name"] == "Stasis"
        let style = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        createdAt = (try? style.parse(json["creationtime"]?.text ?? "")) ?? now
        // The name is PJSIP/ENDPOINT-COUNTER.
        let endpoint = String(json["name"]?.text?.wholeMatch(of: /PJSIP\/(.+)-[0-9a-f]+/)?.1 ?? "")
        let user = Browsers.isBrowser(id) ? Browsers.user(of: id) : plan.phones[endpoint]?.user
        party = Party(number: user.flatMap { plan.number(of: $0) }, user: user, now: now)
        party.name = user.flatMap { plan.staff[$0]?.name }
        party.channel = id
        party.trunk = plan.trunk(ofEndpoint: endpoint)?.id
        party.enter(isUp ? .up : .ringing, now: now)
        if user == nil, isIncoming { party.number = json["caller"]?["number"]?.text.flatMap(plan.normalized) }
    }

    /// Whether its party has called the centre from a phone, or from the demo shop.
    var isIncoming: Bool { Browsers.isBrowser(id) ? party.user == nil : isInApplication && !id.hasPrefix("call-") }
}

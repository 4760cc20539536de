import Asterisk
import CallControl
import Foundation
import PhoneSetup

/// A channel that exists after a restart, with its bridge and its party.
struct LiveChannel {
    let id: String
    let isUp: Bool
    let bridge: String?
    let dialled: String
    let createdAt: Date
    /// The answered party on the channel.
    private(set) var party: Party
    private let isInApplication: Bool

    init(_ channel: ARIChannel, dialled: String, bridges: [ARIBridge], plan: DialPlan, now: Date) {
        id = channel.id
        isUp = channel.isUp
        bridge = bridges.first { $0.channels.contains(channel.id) }?.id
        self.dialled = dialled
        isInApplication = channel.isInApplication
        createdAt = channel.createdAt ?? now
        let user = Browsers.isBrowser(id) ? Browsers.user(of: id) : channel.endpoint.flatMap { plan.phones[$0] }?.user
        party = Party(number: user.flatMap { plan.number(of: $0) }, user: user, now: now)
        party.name = user.flatMap { plan.staff[$0]?.name }
        party.channel = id
        party.trunk = channel.endpoint.flatMap(plan.trunk(ofEndpoint:))?.id
        party.enter(isUp ? .up : .ringing, now: now)
        if user == nil, isIncoming {
            party.number = plan.callerNumber(channel.callerNumber, calling: dialled, on: party.trunk)
        }
    }

    /// Whether its party has called the centre from a phone, or from the demo shop.
    var isIncoming: Bool { Browsers.isBrowser(id) ? party.user == nil : isInApplication && !id.hasPrefix("call-") }
}

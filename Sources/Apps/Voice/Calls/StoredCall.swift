import CallControl
import Foundation
import JSONDocuments
import Recordings
import Telephony

/// The file of a call in progress. It is beside Asterisk, so that calls outlast the applications and need no database.
struct StoredCall: Codable, Equatable, Sendable {
    /// A message that is being recorded, and becomes a callback.
    struct Voicemail: Codable, Equatable {
        let part: RecordingPart
        let queue: String
        let number: String
    }

    struct Recording: Codable, Equatable {
        let part: RecordingPart
        let conversation: String
    }

    /// Marks a callback that has a message, which its agent hears before dialling.
    static let voicemailAttribute = "voicemail"

    var state: CallState
    var media = MediaState()
    var speech = Speech()
    /// The flow of the dialled number, at the time of the call.
    var flow: String?
    /// The request for the conversation, from before it is sent until its result is known.
    var pendingRequest: [UInt8]?
    var recording: Recording?
    var voicemail: Voicemail?
    var campaign: CampaignCall?
    var record: CallRecord
    /// The conversation and the division under which the record is stored.
    var recordedUnder: [String] = []
    /// The users whom the cluster knows to be on this call without a conversation.
    var directUsers: Set<String> = []
    /// Makes the names of channels and idempotency keys unique.
    var serial = 0

    init(_ state: CallState, now: Date) {
        self.state = state
        record = CallRecord(id: state.id, direction: state.direction.rawValue, startedAt: now)
    }

    /// A call that a phone or a browser has started; nil if its destination is refused.
    init?(from caller: Party, to destination: DialPlan.Destination, in plan: DialPlan, now: Date) {
        if case .routed(let number) = destination {
            self.init(CallState(id: Exchange.newCallID(), .inbound, customer: caller), now: now)
            (state.ownNumber, state.task, speech) = (number.number, .reception, number.speech)
        } else if let guest = Party(destination, now: now) {
            self.init(CallState(id: Exchange.newCallID(), .direct, customer: caller), now: now)
            state.parties[.guest] = guest
            state.ownNumber = caller.user.flatMap { plan.number(of: $0, isOutside: true) }
        } else {
            return nil
        }
    }

    /// The ids of its channels and bridges in Asterisk.
    var resources: [String] {
        let snoopers = recording?.part.tracks.map { "\(state.id).\($0.name)" } ?? []
        return state.parties.values.compactMap(\.channel) + media.bridges.keys + media.listeners.keys + snoopers
    }

    /// Applies the changes in Asterisk whose events were missed.
    /// - Parameter channels: whether each of Asterisk's channels has been answered.
    mutating func reconcile(channels: [String: Bool], bridges: [JSONValue], now: Date) {
        for (seat, party) in state.parties {
            guard let channel = party.channel else { continue }
            if channels[channel] == nil, case .agent = seat, !party.wasUp {
                // The phone rings again if the offer still stands.
                state.parties[seat] = nil
            } else if channels[channel] == nil {
                if seat == .customer, party.phase == .ringing { campaign?.progress.isLost = true }
                // Nobody knows whether an agent hung up, so a customer who is still there returns to the queue.
                state.parties[seat]?.enter(.gone, because: seat == .customer && party.wasUp ? nil : .failed, now: now)
            } else if channels[channel] == true, !party.isUp {
                state.parties[seat]?.enter(.up, now: now)
            }
        }
        media.listeners = media.listeners.filter { channels[$0.key] != nil }
        let actual = bridges.map { ($0["id"]?.text ?? "", Set($0["channels"]?.list?.compactMap(\.text) ?? [])) }
        media.bridges = Dictionary(actual.filter { media.bridges[$0.0] != nil }) { first, _ in first }
        // A call that has not left yet is checked again.
        if campaign?.progress.legs == 0 { campaign?.progress.isCleared = false }
        // A secure flow keeps nothing that would let it continue.
        if case .secureFlow = state.task { state.task = .secureStop }
    }
}

extension Party {
    /// A party that is still to be called; nil for a refused number, and for one that leads to a queue.
    init?(_ destination: DialPlan.Destination, now: Date) {
        switch destination {
        case .user(let user, let number): self.init(number: number, user: user, now: now)
        case .outside(let number, _, let trunks):
            self.init(number: number, now: now)
            self.trunks = trunks
        case .routed, .refused: return nil
        }
    }
}

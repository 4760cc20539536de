import Foundation

/// A place in a call.
package enum Seat: Hashable, Codable, Sendable {
    /// The caller, or the customer whom an agent calls.
    case customer
    /// A party whom the cluster does not know: an outside number, or a user who is called directly.
    case guest
    case agent(String)
    /// A phone that rings in the guest's hunt.
    case candidate(Int)
    /// A further party of a call without a conversation.
    case member(Int)
}

/// One phone in a call.
package struct Party: Codable, Equatable, Sendable {
    package enum Phase: String, Codable, Sendable {
        case new, ringing, up, gone
    }

    /// Why a party is gone, unless it hung up.
    package enum Failure: String, Codable, Sendable {
        case busy, noAnswer, wrongNumber, failed

        /// Reads the SIP status of a call that was not answered. Nil means that another trunk may succeed.
        package init?(status: Int, isFromPhone: Bool = false) {
            switch status {
            // The phone's own keys for forwarding and for "do not disturb".
            case 300..<400 where isFromPhone, 480 where isFromPhone: self = .busy
            case 486, 600, 603: self = .busy
            case 480, 487: self = .noAnswer
            case 404, 410, 484, 604: self = .wrongNumber
            default: return nil
            }
        }

        package var text: String {
            switch self {
            case .busy: "The number is busy."
            case .noAnswer: "Nobody answered."
            case .wrongNumber: "The number does not exist."
            case .failed: "The call could not be connected: no trunk or phone is available."
            }
        }

        /// The Q.850 cause for a caller who has not been answered.
        package var cause: Int {
            switch self {
            case .busy: 17
            case .noAnswer: 19
            case .wrongNumber: 1
            case .failed: 34
            }
        }
    }

    /// A user's call to an emergency number, which passes all limits.
    package struct Emergency: Codable, Equatable, Sendable {
        package let user: String
        /// Empty if no location applies.
        package let location: String
        /// False if no location covers the user, so that this one only supplies trunks and staff.
        package let isLocated: Bool
        /// Empty if each trunk shows its own.
        package let callerID: String
        package var isReported = false

        package init(user: String, location: String, isLocated: Bool, callerID: String) {
            self.user = user
            self.location = location
            self.isLocated = isLocated
            self.callerID = callerID
        }
    }

    /// The call limit that has counted an outside call.
    package struct Toll: Codable, Equatable, Sendable {
        package let limit: String
        /// The longest duration; nil unless the call goes abroad.
        package let minutes: Int?
        /// Nil for a call that no hourly limit counts.
        package let start: CallVolume.Start?

        package init(limit: String, minutes: Int?, start: CallVolume.Start?) {
            self.limit = limit
            self.minutes = minutes
            self.start = start
        }
    }

    /// The start of the ids of browsers' channels.
    package static let browserPrefix = "web."

    package var number: String?
    package var user: String?
    package var name: String?
    package var phase = Phase.new
    /// The start of the phase.
    package var since: Date
    package var channel: String?
    package var trunk: String?
    /// The trunks that are still to be tried.
    package var trunks: [String] = []
    package var isMuted = false
    package var wasUp = false
    package var failure: Failure?
    /// Set while a guest stands for the phones that ring in its place.
    package var hunt: Hunt?
    /// The number that was dialled, if a forward has led to this outside one.
    package var dialled: String?
    /// Set until an outside phone has pressed the key that makes its answer count.
    package var needsConfirmation: Bool?
    /// The deadline for that key, once the phone has picked up.
    package var confirmBy: Date?
    package var emergency: Emergency?
    package var toll: Toll?
    /// The last trunk's response to the call.
    package var refusal: CarrierRefusal?
    /// A sentence about the limit that has stopped the call.
    package var reason: String?
    package var rateRetries: Int?
    /// Whether the present trunk has reported that the phone rings.
    package var hasRung: Bool?
    /// Whether the trunk sends audio before the answer; false once it has returned to plain ringing.
    package var hasEarlyMedia: Bool?
    /// Whether a caller has asked not to show its number.
    package var isWithheld: Bool?
    /// Set until a user whose channel was lost is back.
    package var reservation: Reservation?

    package init(number: String? = nil, user: String? = nil, now: Date) {
        self.number = number
        self.user = user
        since = now
    }

    package var isUp: Bool { phase == .up }
    package var isLive: Bool { phase != .gone }
    package var isOnBrowser: Bool { channel?.hasPrefix(Self.browserPrefix) == true }
    /// A number that a user forwards to is private.
    package var shownNumber: String? { dialled ?? number }

    /// A sentence about the limit or the carrier's response that has ended the call.
    package var endReason: String? { reason ?? (wasUp || failure == nil ? nil : refusal?.text) }

    /// The message for a user whose call to this party has failed.
    package var failureText: String? {
        switch failure {
        case .failed: endReason ?? failure?.text
        case .wrongNumber: [failure?.text, endReason].compactMap(\.self).joined(separator: " ")
        default: failure?.text
        }
    }

    package mutating func enter(_ next: Phase, because failure: Failure? = nil, now: Date) {
        guard isLive else { return }
        phase = next
        since = now
        self.failure = failure
        wasUp = wasUp || next == .up
        if next == .up { reservation = nil }
    }
}

/// The state of a call that its conversation does not hold. It outlasts their restart.
package struct CallState: Codable, Equatable, Sendable {
    package enum Direction: String, Codable, CaseIterable, Sendable {
        case inbound, outbound, callback, direct
        /// Placed by the dialer, without an agent.
        case campaign
    }

    package enum GuestRole: String, Codable, CaseIterable, Sendable {
        /// Talks with the customer, without an agent.
        case destination
        /// Gets the customer as soon as it answers.
        case transfer
        case consult, conference
    }

    package enum Recording: String, Codable, CaseIterable, Sendable {
        case off, on, paused, refused
    }

    /// A dialog that takes the customer out of any bridge.
    package enum CallerTask: Codable, Equatable, Sendable {
        /// Hears the greeting and the menu of the dialled number.
        case reception
        /// Has answered a campaign's call, and is told from a machine.
        case screening
        /// Hears a campaign's message, and can opt out.
        case announcement
        /// Hears that an outgoing call is recorded.
        case notice
        case secureFlow(id: String, inputs: [String: String], agent: String, key: String)
        /// Stays out of the bridge after an interrupted secure flow, until no more keys are pressed.
        case secureStop
        case voicemail(queue: String)
        /// Leaves a message for a user.
        case mailbox(user: String)
        /// Is served by a flow after the conversation's end.
        case afterAgent
        /// Hears a last text, and is disconnected.
        case farewell(String?)

        /// Whether the customer has been served, and is not called back after a fault.
        package var isLast: Bool {
            switch self {
            case .afterAgent, .farewell: true
            default: false
            }
        }
    }

    package let id: String
    package let direction: Direction
    /// The centre's number: the dialled one, or the caller ID.
    package var ownNumber: String?
    package var conversation: String?
    package var parties: [Seat: Party]
    package var guestRole = GuestRole.destination
    /// The agent who has called the guest.
    package var inviter: String?
    package var task: CallerTask?
    /// The party who has put a call without a conversation on hold.
    package var holder: Seat?
    /// Nothing undoes a refusal.
    package var recording = Recording.off {
        didSet {
            if oldValue == .refused { recording = .refused }
            if recording == .on, oldValue == .off { hasHeardNotice = true }
        }
    }
    /// Whether the customer knows that the call may be recorded; nil before any attempt to say so.
    package var hasHeardNotice: Bool?
    /// A flow's choice; nil follows the queue.
    package var transcribes: Bool?
    /// A flow's words for a caller who will be called back.
    package var callbackPromise: String?
    /// The user who records a call without a conversation.
    package var recorder: String?
    /// The attributes from the caller's SIP headers.
    package var headers: [String: String]?
    /// Set from the loss of the channels until the customer is back, or is given up.
    package var interruption: Interruption?

    package init(id: String, _ direction: Direction, customer: Party) {
        self.id = id
        self.direction = direction
        parties = [.customer: customer]
    }

    package var customer: Party { parties[.customer] ?? Party(now: .distantPast) }
    package var guest: Party? { parties[.guest] }

    /// The users who are on this call, or are returning to it, without the cluster having routed it to them.
    package var directUsers: Set<String> {
        let present = ([.customer, .guest] + members + candidates).compactMap { parties[$0] }.filter {
            $0.isLive && ($0.reservation != nil || ($0.phase != .new && $0.channel != nil))
        }
        return Set(present.compactMap(\.user))
    }

    /// Whether the call rings this seat for another party.
    package func isCalled(_ seat: Seat) -> Bool { seat == .guest || candidates.contains(seat) }

    package func seat(ofChannel channel: String) -> Seat? { parties.first { $0.value.channel == channel }?.key }

    package func seat(ofUser user: String) -> Seat? {
        ([.agent(user), .guest, .customer] + members + candidates).first {
            parties[$0]?.user == user && parties[$0]?.isLive == true
        }
    }
}

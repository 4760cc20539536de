public import Primitives

/// An update about a member.
public struct MemberNews: Sendable, Hashable {
    public enum Word: Sendable, Hashable {
        case alive(MemberMetadata)
        /// Names the node that got no response. Each accuser counts once (Lifeguard, section IV-B).
        case suspect(by: NodeID)
        case dead(by: NodeID)
        case left
    }

    public var member: NodeID
    public var incarnation: UInt64
    public var word: Word

    public init(_ member: NodeID, incarnation: UInt64, _ word: Word) {
        self.member = member
        self.incarnation = incarnation
        self.word = word
    }
}

/// One message of the protocol, with piggybacked updates.
public struct GossipMessage: Sendable, Hashable {
    /// The maximum number of updates in one message.
    public static let newsLimit = 256
    /// The maximum number of members in a full sync.
    public static let membersLimit = 4_096

    public enum Body: Sendable, Hashable {
        /// A direct probe.
        case ping(number: UInt64)
        /// The response to a probe. From a helper, it means that the target responded.
        case ack(number: UInt64)
        /// Asks a helper to probe the target.
        case pingRequest(number: UInt64, target: NodeID)
        /// The helper got no response either. This shows that the helper itself is healthy (Lifeguard, section IV-A).
        case nack(number: UInt64)
        /// Carries only updates.
        case gossip
        /// The sender's full view.
        case sync(members: [MemberNews], wantsAnswer: Bool)
    }

    public var body: Body
    public var news: [MemberNews]

    public init(_ body: Body, news: [MemberNews] = []) {
        self.body = body
        self.news = news
    }
}

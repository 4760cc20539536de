/// The figures of one group of interactions. A figure that does not apply to the group is nil.
public struct StatisticsRow: Decodable, Sendable {
    public let queue: String?
    public let media: MediaType?
    public let agent: String?
    public let skill: String?
    public let wrapUpCode: String?
    public let serviceLine: String?
    public let waiting: Int?
    public let turnedAway: Int?
    public let offered: Int?
    public let answered: Int?
    public let abandoned: Int?
    public let shortAbandons: Int?
    public let flowOuts: Int?
    public let unanswered: Int?
    public let declined: Int?
    public let transfers: Int?
    public let handled: Int?
    public let leftQueue: Int?
    public let acceptedPromptly: Int?
    public let averageSpeedOfAnswerSeconds: Double?
    public let longestWaitSeconds: Double?
    public let averageHandleSeconds: Double?
    public let talkSeconds: Double?
    public let holdSeconds: Double?
    public let afterContactWorkSeconds: Double?
    public let onQueueSeconds: Double?
    public let abandonRate: Double?
    public let serviceLevel: Double?
    public let promptRate: Double?
    public let occupancy: Double?
}

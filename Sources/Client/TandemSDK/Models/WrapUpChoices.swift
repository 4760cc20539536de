/// The wrap-up codes that a conversation's queue allows.
public struct WrapUpChoices: Decodable, Sendable {
    public let items: [DocumentSummary]
    /// The code that applies if the agent chooses none in time.
    public let `default`: String?
}

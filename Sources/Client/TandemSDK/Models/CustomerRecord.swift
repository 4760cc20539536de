/// The searchable part of a customer, without the records that are merged into it.
public struct CustomerRecord: Decodable, Sendable {
    /// The most ids in one request.
    public static let batchLimit = 50

    public let id: String
    public let name: String?
    public let mergedInto: String?
    public let identifiers: [String]
    public let divisions: [String]
    /// The divisions of its queues and conversations, with an empty text for those that have none.
    public let contactDivisions: [String]
}

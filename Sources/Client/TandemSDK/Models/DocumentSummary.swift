/// The id and name of a configuration document, such as a skill, a group or a wrap-up code.
public struct DocumentSummary: Codable, Sendable {
    public let id: String
    public let name: String
    /// `skill` or `language`, for a skill.
    public let kind: String?
    public let division: String?
}

/// The fields that limit the use of a configuration document. It decodes from a document of any kind.
public struct DocumentScope: Decodable, Sendable {
    public let name: String?
    public let division: String?
    /// The media that a queue takes.
    public let mediaTypes: [MediaType]?
}

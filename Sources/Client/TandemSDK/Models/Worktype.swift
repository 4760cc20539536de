/// The statuses and attributes of one type of work item.
public struct Worktype: Decodable, Sendable {
    public struct Status: Decodable, Sendable {
        public let name: String
        /// `open`, `inProgress`, `waiting` or `closed`.
        public let category: String
        public let next: [String]?
    }

    public struct Attribute: Decodable, Sendable {
        public let name: String
        /// `text`, `integer`, `number`, `boolean`, `date`, `dateTime`, `choice` or `url`.
        public let type: String
        public let label: String?
        public let required: Bool?
        public let choices: [String]?
        public let `default`: CaseValue?
    }

    public let id: String
    public let name: String
    public let division: String?
    public let statuses: [Status]?
    public let attributes: [Attribute]?
}

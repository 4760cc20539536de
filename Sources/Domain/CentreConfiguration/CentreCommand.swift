public import Primitives

/// One change of the configuration. A nil document is a removal.
public struct CentreChange: Sendable, Equatable, WireValue {
    public enum What: Sendable, Equatable {
        case skill(String, SkillDocument?)
        case queue(QueueID, QueueSettings?)
        case agent(AgentID, AgentSettings?)
        case members(QueueID, [Membership])
        case group(String, GroupDocument?)
        /// The organization's defaults, which each agent's own rules override.
        case utilization(UtilizationRules)
        /// Since format 24.
        case organization(OrganizationSettings)
        case schedule(String, ScheduleDocument?)
        case serviceLine(String, ServiceLine?)
        case treatment(String, Treatment?)
        case eventType(String, EventType?)
        case wrapUpCode(String, WrapUpCode?)
        /// Writes an agent and makes it a member of exactly these groups. The groups store the membership, so caches
        /// receive it as changes of the groups.
        case agentInGroups(AgentID, AgentSettings, [String])
        /// A rules schema or decision table. Since format 24.
        case rules(RuleID, RuleRecord?)
        /// Since format 24.
        case worktype(String, Worktype?)
        /// Since format 24.
        case workbin(String, Workbin?)
        /// Written only once for an id, and never by a client. Since format 25.
        case placement(EntityID, EntityPlacement)
    }

    public let version: UInt64
    public let what: What

    public init(version: UInt64, what: What) {
        self.version = version
        self.what = what
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(version)
        writer.write(what)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        version = try reader.read(UInt64.self)
        what = try reader.read()
    }
}

extension CentreChange.What {
    /// The kind and id of the document.
    public var name: String {
        switch self {
        case .skill(let id, _): "skill/\(id)"
        case .queue(let id, _): "queue/\(id)"
        case .agent(let id, _), .agentInGroups(let id, _, _): "agent/\(id)"
        case .members(let id, _): "members/\(id)"
        case .group(let id, _): "group/\(id)"
        case .utilization: "utilization"
        case .organization: "organization"
        case .schedule(let id, _): "schedule/\(id)"
        case .serviceLine(let id, _): "serviceLine/\(id)"
        case .treatment(let id, _): "treatment/\(id)"
        case .eventType(let id, _): "eventType/\(id)"
        case .wrapUpCode(let id, _): "wrapUpCode/\(id)"
        case .rules(let id, _): id.name
        case .worktype(let id, _): "worktype/\(id)"
        case .workbin(let id, _): "workbin/\(id)"
        case .placement(let entity, _): "placement/\(entity)"
        }
    }

    /// The two parts of ``name``. The id of a document that exists only once is its kind.
    var subject: (kind: String, id: String) {
        let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
        return (parts[0], parts[parts.count - 1])
    }

    public var isRemoval: Bool {
        switch self {
        case .skill(_, let document): document == nil
        case .queue(_, let document): document == nil
        case .agent(_, let document): document == nil
        case .group(_, let document): document == nil
        case .schedule(_, let document): document == nil
        case .serviceLine(_, let document): document == nil
        case .treatment(_, let document): document == nil
        case .eventType(_, let document): document == nil
        case .wrapUpCode(_, let document): document == nil
        case .rules(_, let record): record == nil
        case .worktype(_, let document): document == nil
        case .workbin(_, let document): document == nil
        case .members, .utilization, .organization, .agentInGroups, .placement: false
        }
    }
}

extension CentreChange.What: WireValue {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .skill(let id, let document):
            writer.write(UInt8(1))
            writer.write(id)
            writer.write(document)
        case .queue(let id, let document):
            writer.write(UInt8(2))
            writer.write(id)
            writer.write(document)
        case .agent(let id, let document):
            writer.write(UInt8(3))
            writer.write(id)
            writer.write(document)
        case .members(let id, let list):
            writer.write(UInt8(4))
            writer.write(id)
            writer.write(list)
        case .utilization(let rules):
            writer.write(UInt8(5))
            writer.write(rules)
        case .organization(let settings):
            writer.require(.v24)
            writer.write(UInt8(13))
            writer.write(settings)
        case .group(let id, let document):
            writer.write(UInt8(6))
            writer.write(id)
            writer.write(document)
        case .schedule(let id, let document):
            writer.write(UInt8(7))
            writer.write(id)
            writer.write(document)
        case .serviceLine(let id, let document):
            writer.write(UInt8(8))
            writer.write(id)
            writer.write(document)
        case .treatment(let id, let document):
            writer.write(UInt8(9))
            writer.write(id)
            writer.write(document)
        case .eventType(let id, let document):
            writer.write(UInt8(10))
            writer.write(id)
            writer.write(document)
        case .wrapUpCode(let id, let document):
            writer.write(UInt8(11))
            writer.write(id)
            writer.write(document)
        case .agentInGroups(let id, let document, let groups):
            writer.write(UInt8(12))
            writer.write(id)
            writer.write(document)
            writer.write(groups)
        case .rules(let id, let record):
            writer.write(UInt8(14))
            writer.write(id)
            writer.write(record)
        case .worktype(let id, let document):
            writer.require(.v24)
            writer.write(UInt8(15))
            writer.write(id)
            writer.write(document)
        case .workbin(let id, let document):
            writer.require(.v24)
            writer.write(UInt8(16))
            writer.write(id)
            writer.write(document)
        case .placement(let entity, let placement):
            writer.require(.v25)
            writer.write(UInt8(17))
            writer.write(entity)
            writer.write(placement)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .skill(try reader.readString(), try reader.readOptional())
        case 2: self = .queue(try reader.read(), try reader.readOptional())
        case 3: self = .agent(try reader.read(), try reader.readOptional())
        case 4: self = .members(try reader.read(), try reader.readList(limit: QueueSettings.memberLimit))
        case 5: self = .utilization(try reader.read())
        case 6: self = .group(try reader.readString(), try reader.readOptional())
        case 7: self = .schedule(try reader.readString(), try reader.readOptional())
        case 8: self = .serviceLine(try reader.readString(), try reader.readOptional())
        case 9: self = .treatment(try reader.readString(), try reader.readOptional())
        case 10: self = .eventType(try reader.readString(), try reader.readOptional())
        case 11: self = .wrapUpCode(try reader.readString(), try reader.readOptional())
        case 12:
            self = .agentInGroups(
                try reader.read(), try reader.read(), try reader.readList(limit: CentreState.agentGroupLimit))
        case 13: self = .organization(try reader.read())
        case 14: self = .rules(try reader.read(), try reader.readOptional())
        case 15: self = .worktype(try reader.readString(), try reader.readOptional())
        case 16: self = .workbin(try reader.readString(), try reader.readOptional())
        case 17: self = .placement(try reader.read(), try reader.read())
        case let tag: throw .unknownTag("centre change", Int(tag))
        }
    }
}

/// The requests and messages that the configuration entity receives.
public enum CentreCommand: EntityCommand, Equatable {
    /// Writes one document. `expected` is the version that it replaces (`If-Match`); nil writes unconditionally.
    case put(CentreChange.What, expected: UInt64?)
    /// Returns the latest state of each document that changed after a version.
    case changes(since: UInt64)
    case due
    case recovered(ShardID)
    /// A `put` that names its author for the audit. Since format 24.
    case attributedPut(CentreChange.What, expected: UInt64?, ChangeAuthor)
    /// Writes all documents or none. Each change carries the version that it replaces, or 0. Since format 24.
    case batch([CentreChange], ChangeAuthor)
    /// Asks whether a record still uses the ``RuleDataState`` with this key. Since format 24.
    case reviewRuleData(String, stored: Instant)
    /// Returns the shard of a queue or agent. For an unused id it replies `unknown`, or with `pins` assigns the shard
    /// of the hash. Since format 25.
    case locate(EntityID, pins: Bool)
    /// Stores the placements of those ids that have no shard yet. Since format 25.
    case place([CentreChange.What])
    /// Adds a document of a backup, whose references may arrive later. Since format 26.
    case restore(CentreChange.What, ChangeAuthor)

    /// Returns the command that writes a document, with its author if the cluster's format can carry one.
    public static func put(
        _ what: CentreChange.What, expected: UInt64?, by author: ChangeAuthor, in format: FormatVersion
    ) -> CentreCommand {
        format >= .v24 ? .attributedPut(what, expected: expected, author) : .put(what, expected: expected)
    }

    public typealias Reply = CentreReply
    public static var kind: EntityKind { .centre }
    public static var method: UInt16 { 1 }

    public var isRead: Bool {
        switch self {
        case .changes, .locate(_, pins: false): true
        default: false
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .put(let what, let expected):
            writer.write(UInt8(1))
            writer.write(what)
            writer.write(optional: expected)
        case .changes(let since):
            writer.write(UInt8(2))
            writer.write(since)
        case .due: writer.write(UInt8(3))
        case .recovered(let shard):
            writer.write(UInt8(4))
            writer.write(shard.number)
        case .attributedPut(let what, let expected, let author):
            writer.require(.v24)
            writer.write(UInt8(5))
            writer.write(what)
            writer.write(optional: expected)
            writer.write(author)
        case .batch(let changes, let author):
            writer.require(.v24)
            writer.write(UInt8(6))
            writer.write(changes)
            writer.write(author)
        case .reviewRuleData(let key, let stored):
            writer.require(.v24)
            writer.write(UInt8(7))
            writer.write(key)
            writer.write(stored)
        case .locate(let entity, let pins):
            writer.require(.v25)
            writer.write(UInt8(8))
            writer.write(entity)
            writer.write(pins)
        case .place(let placements):
            writer.require(.v25)
            writer.write(UInt8(9))
            writer.write(placements)
        case .restore(let what, let author):
            writer.require(.v26)
            writer.write(UInt8(10))
            writer.write(what)
            writer.write(author)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .put(try reader.read(), expected: try reader.readOptionalNumber())
        case 2: self = .changes(since: try reader.read(UInt64.self))
        case 3: self = .due
        case 4: self = .recovered(ShardID(try reader.read(UInt32.self)))
        case 5: self = .attributedPut(try reader.read(), expected: try reader.readOptionalNumber(), try reader.read())
        case 6: self = .batch(try reader.readList(limit: CentreState.batchLimit), try reader.read())
        case 7: self = .reviewRuleData(try reader.readString(), stored: try reader.readInstant())
        case 8: self = .locate(try reader.read(), pins: try reader.readFlag())
        case 9: self = .place(try reader.readList(limit: CentreState.batchLimit))
        case 10: self = .restore(try reader.read(), try reader.read())
        case let tag: throw .unknownTag("centre command", Int(tag))
        }
    }
}

/// The replies of the configuration entity.
public enum CentreReply: EntityMessage, Equatable {
    case done
    case stored(version: UInt64, created: Bool)
    case removed
    case unknown
    /// `expected` is not the current version; nothing changed.
    case versionMismatch(current: UInt64)
    /// The document refers to something that does not exist, or is still referred to; nothing changed.
    case refused([Reference])
    /// A page of changes after the requested version; the next request continues from `upTo`. `origin` identifies the
    /// log. If it differs, documents that only the cache has were lost with the old log, not removed.
    case changes([CentreChange], upTo: UInt64, origin: UInt64)
    /// Since format 25.
    case located(ShardID)

    /// One broken reference: a JSON pointer into the document and what is wrong there.
    public struct Reference: WireValue, Equatable {
        public let pointer: String
        public let detail: String

        public init(_ pointer: String, _ detail: String) {
            self.pointer = pointer
            self.detail = detail
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(pointer)
            writer.write(detail)
        }

        public init(from reader: inout ByteReader) throws(WireError) {
            pointer = try reader.readString()
            detail = try reader.readString()
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .done: writer.write(UInt8(0))
        case .stored(let version, let created):
            writer.write(UInt8(1))
            writer.write(version)
            writer.write(created)
        case .removed: writer.write(UInt8(2))
        case .unknown: writer.write(UInt8(3))
        case .versionMismatch(let current):
            writer.write(UInt8(4))
            writer.write(current)
        case .refused(let references):
            writer.write(UInt8(5))
            writer.write(references)
        case .changes(let changes, let version, let origin):
            writer.write(UInt8(6))
            writer.write(changes)
            writer.write(version)
            writer.write(origin)
        case .located(let shard):
            writer.require(.v25)
            writer.write(UInt8(7))
            writer.write(shard.number)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .done
        case 1: self = .stored(version: try reader.read(UInt64.self), created: try reader.readFlag())
        case 2: self = .removed
        case 3: self = .unknown
        case 4: self = .versionMismatch(current: try reader.read(UInt64.self))
        case 5: self = .refused(try reader.readList(limit: 20_000))
        case 6:
            self = .changes(
                try reader.readList(limit: 200_000), upTo: try reader.read(UInt64.self),
                origin: try reader.read(UInt64.self))
        case 7: self = .located(ShardID(try reader.read(UInt32.self)))
        case let tag: throw .unknownTag("centre reply", Int(tag))
        }
    }
}

public import Primitives

extension CentreState {
    /// The newest version of the state's encoding.
    static let stateVersion: UInt8 = 5

    /// Version 1: every document and every removal with its version, each kind by id.
    /// Version 2 (format 24) starts with the organization's settings, and is used once they have been written.
    /// Version 3 (format 24) adds schemas and tables after those settings, and is used while there are any.
    /// Version 4 (format 24) adds worktypes and workbins after those, likewise.
    /// Version 5 (format 25) adds placements after those, likewise.
    public func encodeState(into writer: inout ByteWriter) {
        let hasWork = !worktypes.isEmpty || !workbins.isEmpty
        let placed = placements.entries
        let withoutPlacements: UInt8 = hasWork ? 4 : !rules.isEmpty ? 3 : organization.version > 0 ? 2 : 1
        let stateVersion = placed.isEmpty ? withoutPlacements : 5
        writer.write(stateVersion)
        if stateVersion >= 2 {
            writer.writeVariable(organization.version)
            writer.write(organization.document)
        }
        if stateVersion >= 3 { Self.write(rules, into: &writer) { $1.write($0) } }
        if stateVersion >= 4 {
            Self.write(worktypes, into: &writer) { $1.write($0) }
            Self.write(workbins, into: &writer) { $1.write($0) }
        }
        if stateVersion >= 5 { Self.write(placed, into: &writer) { $1.write($0) } }
        writer.writeVariable(version)
        writer.writeVariable(origin)
        Self.write(skills, into: &writer) { $1.write($0) }
        Self.write(queues, into: &writer) { $1.write($0) }
        Self.write(agents.entries, into: &writer) { $1.write($0) }
        Self.write(members, into: &writer) { $1.write($0) }
        Self.write(groups, into: &writer) { $1.write($0) }
        Self.write(schedules, into: &writer) { $1.write($0) }
        Self.write(serviceLines, into: &writer) { $1.write($0) }
        Self.write(treatments, into: &writer) { $1.write($0) }
        Self.write(eventTypes, into: &writer) { $1.write($0) }
        Self.write(wrapUpCodes, into: &writer) { $1.write($0) }
        writer.writeVariable(utilization.version)
        writer.write(utilization.document)
        let memberships = membershipVersions.entries
        writer.writeCount(memberships.count)
        for (agent, version) in memberships.sorted(by: { $0.key < $1.key }) {
            writer.write(agent)
            writer.writeVariable(version)
        }
        writer.writeCount(removed.count)
        for (_, removal) in removed.sorted(by: { $0.key < $1.key }) {
            writer.writeVariable(removal.version)
            writer.write(removal.document)
        }
    }

    private static func write<ID: Comparable & WireValue, Document>(
        _ documents: some Collection<(key: ID, value: Versioned<Document>)>, into writer: inout ByteWriter,
        _ write: (Document, inout ByteWriter) -> Void
    ) {
        writer.writeCount(documents.count)
        for (id, versioned) in documents.sorted(by: { $0.key < $1.key }) {
            writer.write(id)
            writer.writeVariable(versioned.version)
            write(versioned.document, &writer)
        }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        let stateVersion = try reader.readStateVersion(of: Self.kind, newest: Self.stateVersion)
        self.init(key: key)
        if stateVersion >= 2 {
            organization = Versioned(version: try reader.readVariable(), document: try reader.read())
            guard organization.version > 0 || stateVersion > 2 else {
                throw .unknownTag("version of the organization's settings", 0)
            }
        }
        if stateVersion >= 3 {
            rules = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(RuleRecord.self) }
            guard !rules.isEmpty || stateVersion > 3 else { throw .unknownTag("number of schemas and tables", 0) }
        }
        if stateVersion >= 4 {
            worktypes = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(Worktype.self) }
            workbins = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(Workbin.self) }
            if worktypes.isEmpty, workbins.isEmpty, stateVersion == 4 {
                throw .unknownTag("number of worktypes and workbins", 0)
            }
        }
        if stateVersion >= 5 { try readPlacements(from: &reader) }
        version = try reader.readVariable()
        origin = try reader.readVariable()
        skills = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(SkillDocument.self) }
        queues = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(QueueSettings.self) }
        let storedAgents: [AgentID: Versioned<AgentSettings>] = try Self.read(&reader) { (reader) throws(WireError) in
            try reader.read(AgentSettings.self)
        }
        for (id, stored) in storedAgents { store(agent: id, stored.document, stored.version) }
        members = try Self.read(&reader) { (reader) throws(WireError) in
            try reader.readList(Membership.self, limit: QueueSettings.memberLimit)
        }
        groups = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(GroupDocument.self) }
        schedules = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(ScheduleDocument.self) }
        serviceLines = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(ServiceLine.self) }
        treatments = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(Treatment.self) }
        eventTypes = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(EventType.self) }
        wrapUpCodes = try Self.read(&reader) { (reader) throws(WireError) in try reader.read(WrapUpCode.self) }
        utilization = Versioned(version: try reader.readVariable(), document: try reader.read())
        for _ in 0..<(try reader.readCount(each: 2)) {
            let agent = try reader.read(AgentID.self)
            touch(member: agent, try reader.readVariable())
        }
        for _ in 0..<(try reader.readCount(each: 3)) {
            let version = try reader.readVariable()
            let what = try reader.read(CentreChange.What.self)
            guard what.isRemoval else { throw .unknownTag("removal", 0) }
            removed[what.name] = Versioned(version: version, document: what)
        }
        buildIndexes()
    }

    private mutating func readPlacements(from reader: inout ByteReader) throws(WireError) {
        let all: [EntityID: Versioned<EntityPlacement>] = try Self.read(&reader) { (reader) throws(WireError) in
            try reader.read(EntityPlacement.self)
        }
        guard !all.isEmpty else { throw .unknownTag("number of placements", 0) }
        for (id, stored) in all.sorted(by: { $0.key < $1.key }) {
            store(placement: stored.document, of: id, stored.version)
        }
    }

    private static func read<ID: Hashable & WireValue, Document>(
        _ reader: inout ByteReader, _ read: (inout ByteReader) throws(WireError) -> Document
    ) throws(WireError) -> [ID: Versioned<Document>] {
        var documents: [ID: Versioned<Document>] = [:]
        for _ in 0..<(try reader.readCount(each: 3)) {
            let id = try reader.read(ID.self)
            let version = try reader.readVariable()
            documents[id] = Versioned(version: version, document: try read(&reader))
        }
        return documents
    }
}

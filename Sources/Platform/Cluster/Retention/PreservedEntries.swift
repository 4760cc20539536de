internal import NodeLog
internal import Primitives

/// Copies of the archive entries of held entities. With them, the archive's files can expire for all other entities.
struct PreservedEntries {
    /// At this size nothing more is copied, and the shard's archive stops expiring instead.
    static let byteLimit = 64 << 20

    /// Oldest first.
    private(set) var byEntity: [EntityID: [ArchivedEntry]] = [:]
    private(set) var bytes = 0

    func missing(among entries: [ArchivedEntry], of entity: EntityID) -> [ArchivedEntry] {
        let known = byEntity[entity] ?? []
        return entries.filter { entry in
            let index = known.firstPlace { $0.place >= entry.place }
            return index == known.count || known[index].place != entry.place
        }
    }

    func entries(_ page: ArchivePage) -> [ArchivedEntry] {
        guard let known = byEntity[page.entity] else { return [] }
        return Array(known[..<known.firstPlace { $0.place >= page.before }].suffix(page.count))
    }

    func entries(of scan: ArchiveScan) -> [ArchivedEntry] {
        byEntity.values.filter { $0.last.map(scan.includes) ?? false }.flatMap { $0.filter(scan.includes) }
    }

    mutating func add(_ entries: [ArchivedEntry], of entity: EntityID) {
        let added = missing(among: entries, of: entity)
        bytes += added.reduce(0) { $0 + $1.size }
        byEntity[entity, default: []] += added
        byEntity[entity]?.sort { $0.place < $1.place }
    }

    mutating func remove(_ entity: EntityID) {
        for entry in byEntity.removeValue(forKey: entity) ?? [] { bytes -= entry.size }
    }
}

extension PreservedEntries: WireValue {
    func encode(into writer: inout ByteWriter) {
        writer.write(byEntity.sorted { $0.key < $1.key }.map { ArchiveChange.preserve($0.key, $0.value) })
    }

    init(from reader: inout ByteReader) throws(WireError) {
        for change in try reader.readList(ArchiveChange.self) {
            guard case .preserve(let entity, let entries) = change else { throw .unknownTag("preserved entries", 0) }
            add(entries, of: entity)
        }
    }
}

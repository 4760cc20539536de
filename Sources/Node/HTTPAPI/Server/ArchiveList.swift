import Cluster
internal import JSONDocuments
import NodeLog
import Primitives

/// The archived entries of one or more entities as one list, newest first.
struct ArchiveList {
    /// The entry after which a list continues. Entries are ordered by time, number and entity key.
    struct Cursor: Comparable {
        var place: ArchivePlace
        var key: String

        static let start = Cursor(place: .end, key: "")

        static func < (left: Self, right: Self) -> Bool {
            left.place == right.place ? left.key < right.key : left.place < right.place
        }
    }

    struct Item {
        let entity: EntityID
        let content: [UInt8]
        let cursor: Cursor
    }

    private struct Source {
        let entity: EntityID
        var before: ArchivePlace
        /// The newest last.
        var entries: [ArchivedEntry] = []
        var isOver = false
    }

    fileprivate static let form = PositionCursor(numbers: "[0-9a-f]{32}")
    /// The query parameters of a route that returns a page of such a list.
    static let page: [Route.QueryParameter] = [.limit, form.parameter, .sort]

    private let node: ClusterNode
    private let count: Int
    private let newest: Instant?
    private var sources: [Source]

    /// - Parameters:
    ///   - count: the number of entries that are read at once from each entity.
    ///   - newest: the time of an entry up to which the list must be complete.
    init(_ entities: [EntityID], after cursor: Cursor, count: Int, upTo newest: Instant? = nil, _ node: ClusterNode) {
        self.node = node
        self.count = count
        self.newest = newest
        sources = entities.map { entity in
            var before = cursor.place
            // Of two entries with the same position, the other entity's was returned before this one's.
            if entity.key < cursor.key, before.number < .max {
                before = ArchivePlace(time: before.time, number: before.number + 1)
            }
            return Source(entity: entity, before: before)
        }
    }

    /// Takes the next entries of the entity at this index.
    mutating func take(_ page: [ArchivedEntry], of index: Int) {
        sources[index].entries = page.reversed()
        sources[index].isOver = page.isLastPage(askedFor: count)
        if let oldest = page.last { sources[index].before = oldest.place }
    }

    /// - Parameter start: no entry was written before this time, so earlier gaps are not reported.
    mutating func next(writtenSince start: Instant = .zero) async throws -> Item? {
        for index in sources.indices where sources[index].entries.isEmpty && !sources[index].isOver {
            let source = sources[index]
            let (page, gaps) = try await ArchiveGaps.collect { [self] in
                if let time = self.newest {
                    try await node.archived(count, of: source.entity, before: source.before, upTo: time)
                } else if WritePositions.isAsked {
                    try await node.archivedByLeader(count, of: source.entity, before: source.before)
                } else {
                    try await node.archived(count, of: source.entity, before: source.before)
                }
            }
            ArchiveGaps.report(gaps.filter { $0.time >= start })
            take(page, of: index)
        }
        let newest = sources.indices.compactMap { index in
            sources[index].entries.last.map { (index, Cursor(place: $0.place, key: sources[index].entity.key)) }
        }.max { $0.1 < $1.1 }
        guard let (index, cursor) = newest, let entry = sources[index].entries.popLast() else { return nil }
        return Item(entity: sources[index].entity, content: entry.content, cursor: cursor)
    }
}

extension ArchiveList.Cursor {
    /// The cursor as opaque text.
    var text: String {
        var writer = ByteWriter()
        writer.write(place.time)
        writer.write(place.number)
        return PositionCursor.text(writer.bytes + key.utf8)
    }

    /// Returns nil if the query has no cursor.
    init?(in query: [String: String]) throws(Problem) {
        guard let asked = try ArchiveList.form.place(in: query, Self.init(bytes:)) else { return nil }
        self = asked
    }

    private init(bytes: [UInt8]) throws(WireError) {
        var reader = ByteReader(bytes)
        let place = ArchivePlace(time: try reader.read(Int64.self), number: try reader.read(UInt64.self))
        self.init(place: place, key: String(decoding: reader.readRest(), as: UTF8.self))
    }
}

extension APIAnswer {
    static func page(_ items: [JSONValue], _ next: ArchiveList.Cursor?, asOf time: Instant) -> APIAnswer {
        let cursor = next.map { JSONValue.text($0.text) }
        return APIAnswer(200, .fields(["items": .list(items), "nextCursor": cursor, "asOf": .time(time)]))
    }
}

extension APIRequest {
    /// Returns the start of the list: the cursor, or the query's `to` time, whichever is earlier.
    func archiveCursor() throws(Problem) -> ArchiveList.Cursor {
        var cursor = ArchiveList.Cursor.start
        if let end = try time("to") { cursor.place = ArchivePlace(time: end.microseconds, number: 0) }
        return min(cursor, try ArchiveList.Cursor(in: query) ?? cursor)
    }
}

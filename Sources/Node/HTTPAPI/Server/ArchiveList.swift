import Cluster
internal import JSONDocuments
import NodeLog
import Primitives

/// What one or several entities have put aside as one list, the newest first.
struct ArchiveList {
    /// Where a list goes on: behind this entry, in the order of times, numbers and keys of entities.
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
    /// What a route takes that gives a page of such a list.
    static let page: [Route.QueryParameter] = [.limit, form.parameter, .sort]

    private let node: ClusterNode
    private let count: Int
    private let newest: Instant?
    private var sources: [Source]

    /// - Parameters:
    ///   - count: entries to be read at once of each entity.
    ///   - newest: the time of an entry up to which nothing may be missing.
    init(_ entities: [EntityID], after cursor: Cursor, count: Int, upTo newest: Instant? = nil, _ node: ClusterNode) {
        (self.node, self.count, self.newest) = (node, count, newest)
        sources = entities.map { entity in
            var before = cursor.place
            // Of two with the same place, the other entity's was told before this one's.
            if entity.key < cursor.key, before.number < .max {
                before = ArchivePlace(time: before.time, number: before.number + 1)
            }
            return Source(entity: entity, before: before)
        }
    }

    mutating func next() async throws -> Item? {
        for index in sources.indices where sources[index].entries.isEmpty && !sources[index].isOver {
            let source = sources[index]
            let page =
                if let time = self.newest {
                    try await node.archived(count, of: source.entity, before: source.before, upTo: time)
                } else if WritePositions.isAsked {
                    try await node.archivedByLeader(count, of: source.entity, before: source.before)
                } else {
                    try await node.archived(count, of: source.entity, before: source.before)
                }
            sources[index].entries = page.reversed()
            sources[index].isOver = page.isLastPage(askedFor: count)
            sources[index].before = page.last?.place ?? source.before
        }
        let newest = sources.indices.compactMap { index in
            sources[index].entries.last.map { (index, Cursor(place: $0.place, key: sources[index].entity.key)) }
        }.max { $0.1 < $1.1 }
        guard let (index, cursor) = newest, let entry = sources[index].entries.popLast() else { return nil }
        return Item(entity: sources[index].entity, content: entry.content, cursor: cursor)
    }
}

extension ArchiveList.Cursor {
    /// The opaque text from which a list goes on.
    var text: String {
        var writer = ByteWriter()
        writer.write(place.time)
        writer.write(place.number)
        return PositionCursor.text(writer.bytes + key.utf8)
    }

    /// Nil where the query has none.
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
    /// Where a list of times begins: at the cursor, or before the time in the query `to`, whichever is earlier.
    func archiveCursor() throws(Problem) -> ArchiveList.Cursor {
        var cursor = ArchiveList.Cursor.start
        if let end = try time("to") { cursor.place = ArchivePlace(time: end.microseconds, number: 0) }
        return min(cursor, try ArchiveList.Cursor(in: query) ?? cursor)
    }
}

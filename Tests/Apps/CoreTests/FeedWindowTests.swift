import AppCore
import JSONDocuments
import Primitives
import TandemSDK
import Testing

@Suite struct FeedWindowTests {
    /// Every tenth record of a shard has two events.
    /// - Parameters:
    ///   - counts: the events that were read from each of three shards.
    ///   - slack: the records without events that were read after them.
    private func position(_ counts: [Int], slack: Int = 0, cluster: UInt32 = 1, epoch: UInt64 = 1) -> String {
        var writer = ByteWriter()
        writer.write(UInt8(1))
        writer.write(cluster)
        writer.write(Int64(slack))
        for number: UInt64 in [0, 1, epoch] { writer.writeVariable(number) }
        writer.write(bytes: [UInt8(7)])
        var previous = 0
        for count in counts {
            let index: Int = count / 2 * 10 + (count.isMultiple(of: 2) ? slack : 9)
            let step = index - previous
            writer.writeCount(abs(step) * 2 - (step < 0 ? 1 : 0))
            previous = index
        }
        let partial = counts.indices.filter { !counts[$0].isMultiple(of: 2) }
        for number in [partial.count] + partial.flatMap({ [$0, 1] }) { writer.writeCount(number) }
        writer.write(UInt32(truncatingIfNeeded: StableHash.of(writer.bytes)))
        return Base64URL.encode(writer.bytes)
    }

    private func events(from start: [Int], to end: [Int]) throws -> [TandemEvent] {
        try start.indices.flatMap { shard in
            try (start[shard]..<end[shard]).map { (count: Int) -> TandemEvent in
                let id = "\(shard)-1-\(count / 2 * 10 + 10)-\(count % 2)"
                return try TandemEvent([
                    "id": .text(id), "type": "t", "subject": "s", "time": "2026-01-01T00:00:00.000Z",
                ])
            }
        }
    }

    private func filled(capacity: Int) throws -> FeedWindow {
        let ends = [[2, 0, 1], [3, 0, 2], [3, 3, 2], [4, 4, 5]]
        var window = FeedWindow(from: FeedCursor(position(ends[0])), capacity: capacity)
        for (start, end) in zip(ends, ends.dropFirst()) {
            window.append(try events(from: start, to: end), next: position(end))
        }
        return window
    }

    @Test func `a consumer inside the window gets exactly its unread events, and one outside gets none`() throws {
        let window = try filled(capacity: 100)
        for number in 0..<343 {
            let counts: [Int] = [number % 7, number / 7 % 7, number / 49]
            let cursor = FeedCursor(position([0, 0, 0]))
                .advanced(over: try events(from: [0, 0, 0], to: counts), to: position(counts, slack: 3))
            let isInside = (2...4).contains(counts[0]) && counts[1] <= 4 && (1...5).contains(counts[2])
            let expected = isInside ? try events(from: counts, to: [4, 4, 5]).map(\.id).sorted() : nil
            #expect(window.batch(after: cursor, limit: 100)?.events.map(\.id).sorted() == expected, "\(counts)")
        }
    }

    @Test func `a batch ends with the last page that fits`() throws {
        let batch = try filled(capacity: 100).batch(after: FeedCursor(position([2, 0, 1])), limit: 6)
        #expect(batch?.events.count == 5)
        #expect(batch?.next.text == position([3, 3, 2]))
    }

    @Test func `a dropped, foreign or damaged position is outside the window`() throws {
        let window = try filled(capacity: 10)
        let inside = [3, 1, 2]
        #expect(window.batch(after: FeedCursor(position(inside)), limit: 100)?.events.count == 7)
        for text in [position([2, 0, 1]), position(inside, cluster: 2), position(inside, epoch: 2), "damaged"] {
            #expect(window.batch(after: FeedCursor(text), limit: 100) == nil)
        }
    }
}

import Cluster
import Primitives
import Testing

/// The text forms of feed positions and event ids.
@Suite struct FeedPositionTests {
    private func position(_ random: inout SeededRandom) -> FeedPosition {
        var position = FeedPosition(
            cluster: UInt32(truncatingIfNeeded: random.next()), started: Instant(microseconds: random.pick(0...1 << 60))
        )
        let epochs = [1, .max, random.next()]
        for _ in 0..<random.pick(0...12) {
            let shard = ShardID(UInt32(random.pick(0...1_025)))
            position.read.places[shard] = .init(
                epoch: epochs[Int(random.pick(0...2))], index: random.next() >> random.pick(0...64))
            if random.chance(200) { position.offsets[shard] = Int(random.pick(0...1_000)) }
            position.turn = shard
        }
        return position
    }

    @Test func `every position survives its text`() {
        var random = SeededRandom(seed: 1)
        for _ in 0..<300 {
            let position = position(&random)
            #expect(FeedPosition(text: position.text) == position)
            #expect(EventPosition(text: position.read.shortText) == position.read)
            #expect(EventPosition(text: position.read.text) == position.read)
            #expect(FeedPosition(text: position.read.shortText) == nil)
        }
    }

    @Test func `a damaged feed position is refused, and a damaged event id is refused or stable`() throws {
        var random = SeededRandom(seed: 2)
        for _ in 0..<1_000 {
            let position = position(&random)
            let text = Base64URL.encode(random.mutated(try #require(Base64URL.decode(position.text))))
            #expect(text == position.text || FeedPosition(text: text) == nil)
            let id = Base64URL.encode(random.mutated(try #require(Base64URL.decode(position.read.shortText))))
            guard let parsed = EventPosition(text: id) else { continue }
            let known = parsed.places.filter { $0.key.number < ShardMap.groupLimit }
            #expect(EventPosition(text: parsed.shortText)?.places.filter { known[$0.key] != nil } == known)
        }
    }

    @Test(arguments: [(66, 400), (1_026, 5_000)])
    func `the position of an old cluster fits a URL`(groups: Int, length: Int) {
        var random = SeededRandom(seed: 3)
        var position = FeedPosition(cluster: .max, started: .zero)
        for number in 0..<groups {
            position.read.places[ShardID(UInt32(number))] = .init(
                epoch: 1 << 51 + UInt64(number % 3), index: UInt64(random.pick(500_000_000...501_000_000)))
        }
        #expect(position.text.count <= length)
        #expect(position.read.shortText.count * 3 < position.read.text.count)
    }
}

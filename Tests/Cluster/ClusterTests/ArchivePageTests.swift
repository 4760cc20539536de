import Cluster
import NodeLog
import Testing

@Suite struct ArchivePageTests {
    private func page(_ count: Int, each bytes: Int = 1) -> [ArchivedEntry] {
        (0..<count).map { number in
            ArchivedEntry(
                owner: "o", place: ArchivePlace(time: 0, number: UInt64(number)),
                content: [UInt8](repeating: 0, count: bytes))
        }
    }

    @Test func `a page is the last only where no limit has ended it`() {
        #expect(page(0).isLastPage(askedFor: 50) && page(49).isLastPage(askedFor: 50))
        #expect(!page(50).isLastPage(askedFor: 50))
        #expect(!page(200).isLastPage(askedFor: 500), "no page is longer")
        #expect(!page(2, each: 600_000).isLastPage(askedFor: 50), "it has a megabyte")
    }
}

import Routing
import Testing

@Suite struct CompactValueTests {
    @Test func `a change of what is boxed does not reach a copy`() {
        var one = Boxed(wrappedValue: [1])
        let copy = one
        one.wrappedValue.append(2)
        #expect(one.wrappedValue == [1, 2] && copy.wrappedValue == [1])
    }

    @Test(arguments: MediaType.allCases)
    func `every medium has a number of its own`(media: MediaType) {
        var counts = PerMedia { _ in 1 }
        counts[media] = 300
        #expect(MediaType.allCases.map { counts[$0] } == MediaType.allCases.map { $0 == media ? 255 : 1 })
    }
}

import Channels
import Foundation
import Testing

@Suite struct FailedReplyTests {
    private let failure = FailedReply(conversation: "c 1", number: 4, time: Date(timeIntervalSince1970: 1_000.5))

    @Test func `a job's key names the failure`() {
        #expect(FailedReply(key: failure.key) == failure)
        #expect(FailedReply(key: "4 soon c1") == nil)
    }

    @Test func `a conversation returns unless its agent had time to see the failure`() {
        let time = failure.time
        #expect(failure.step(leftAt: time - 3_600, now: time + 86_400) == .bringBack)
        #expect(failure.step(leftAt: time + 1, now: time + 5) == .bringBack)
        #expect(failure.step(leftAt: time + 6, now: time + 60) == .nothing)
        #expect(failure.step(leftAt: nil, now: time + 1) == .checkAgain(at: time + 5))
        #expect(failure.step(leftAt: nil, now: time + 5) == .nothing)
    }
}

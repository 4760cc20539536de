import Foundation
import Testing
import WebChat

struct UnreadRepliesTests {
    private let start = Date(timeIntervalSince1970: 1_800_000_000)

    private func replies(at seconds: [TimeInterval], missing: Int = 0) -> UnreadReplies {
        UnreadReplies(
            seconds.enumerated().map { .init(number: $0 + 1, time: start + $1, sender: "Ann", text: "Reply \($0)") },
            missing: missing)
    }

    @Test func `the mail waits for a pause, which is longer while the visitor is on the site`() {
        let unread = replies(at: [0, 20])
        #expect(unread.postponement(now: start + 49, isPresent: false) == start + 50)
        #expect(unread.postponement(now: start + 50, isPresent: false) == nil)
        #expect(unread.postponement(now: start + 50, isPresent: true) == start + 80)
        #expect(unread.postponement(now: start + 200, isPresent: true) == nil)
    }

    @Test func `an agent who keeps writing delays it by at most ten minutes`() {
        #expect(replies(at: [0, 599]).postponement(now: start + 600, isPresent: true) == nil)
    }

    @Test func `the mail says when messages are missing`() {
        #expect(replies(at: [0], missing: 2).text(link: nil, stopLink: "").contains("lacks 2 messages"))
        #expect(!replies(at: [0]).text(link: nil, stopLink: "").contains("lacks"))
    }
}

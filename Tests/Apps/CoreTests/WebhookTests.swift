import Foundation
import Testing
import Webhooks

@Suite struct WebhookTests {
    @Test func `a pattern matches whole words of a type`() {
        let type = "com.tandem.conversation.ended.v1"
        for pattern in ["*", "conversation.*", "conversation.ended", "conversation.ended.*", "com.tandem.*", type] {
            #expect(EventPattern(pattern)?.matches(type) == true, "\(pattern)")
        }
        for pattern in ["conv.*", "conversation.end", "conversation.ended.v2", "agent.*"] {
            #expect(EventPattern(pattern)?.matches(type) == false, "\(pattern)")
        }
        for pattern in ["", "conversation", "conversation.", "*.ended", "conv*", "a b.c", "a.b.c.d", "com.tandem."] {
            #expect(EventPattern(pattern) == nil, "\(pattern)")
        }
    }

    @Test func `a secret has a prefix and 24 to 64 bytes`() {
        let keys = [23, 24, 64, 65].map { Data(count: $0).base64EncodedString() }
        #expect(keys.map { SigningSecret("whsec_" + $0) != nil } == [false, true, true, false])
        #expect(SigningSecret(keys[1]) == nil)
    }

    @Test func `a failure is retried until the deadline, and no sooner than the receiver asks`() {
        let now = Date(timeIntervalSince1970: 0)
        func outcome(_ status: Int?, retryAfter: Int = 0, left: TimeInterval = 9_000) -> DeliveryAttempt.Outcome {
            DeliveryAttempt(time: now, milliseconds: 1, status: status, retryAfter: retryAfter)
                .outcome(number: 3, deadline: now + left, jitter: 0)
        }
        #expect(outcome(204, left: -1) == .delivered)
        for status in [nil, 301, 404, 500] { #expect(outcome(status) == .retry(at: now + 8)) }
        #expect(outcome(429, retryAfter: 120) == .retry(at: now + 120))
        #expect(outcome(503, retryAfter: .max) == .retry(at: now + 3_600))
        #expect(outcome(500, left: 5) == .retry(at: now + 5))
        #expect(outcome(500, left: 0) == .dead)
    }
}

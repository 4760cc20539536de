import MessageStore
import Testing

struct ScanVerdictTests {
    @Test(arguments: [
        ("stream: OK", ScanVerdict.clean), ("stream: Win.Test.OK-1 FOUND", .infected(signature: "Win.Test.OK-1")),
        ("INSTREAM size limit exceeded. ERROR", .tooLarge),
        ("stream: Heuristics.Limits.Exceeded.MaxFileSize FOUND", .tooLarge),
    ])
    func `clamd's replies are read`(reply: String, verdict: ScanVerdict) {
        #expect(ScanVerdict(reply: reply) == verdict)
    }

    @Test(arguments: ["", "OK", "stream: Can't allocate memory ERROR", "stream: OK ERROR", "HTTP/1.1 200 OK"])
    func `no other reply lets a file pass`(reply: String) { #expect(ScanVerdict(reply: reply) == nil) }
}

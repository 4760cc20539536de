import Foundation
import Mail
import Primitives
import Testing

struct MailProtocolTests {
    /// A server with the mailboxes `a@x` and `down@x`, of which the second cannot commit.
    private struct Dialogue {
        var codes: [Int] = []
        var contents: [[UInt8]] = []

        init(_ input: String, isLMTP: Bool = false, chunk: () -> Int = { .max }) {
            let options = SMTPSession.Options(hostname: "x", sizeLimit: 200, isLMTP: isLMTP, offersTLS: true)
            var session = SMTPSession(options, client: "192.0.2.1")
            var rest = ArraySlice(input.utf8)
            while !rest.isEmpty {
                let bytes = Array(rest.prefix(chunk()))
                rest.removeFirst(bytes.count)
                session.receive(bytes)
                while let step = session.next(now: Date(timeIntervalSince1970: 0)) {
                    switch step {
                    case .reply(let text), .startTLS(let text): record(text)
                    case .lookUp(let address):
                        record(session.didLookUp(.success(["a@x", "down@x"].first { $0 == address })))
                    case .deliver(let envelope):
                        let pieces = envelope.content.split(
                            separator: 10, maxSplits: 3, omittingEmptySubsequences: false)
                        contents.append(Array(pieces[3]))
                        record(session.didDeliver(to: ["a@x"]))
                    case .close(let text):
                        record(text)
                        return
                    }
                }
            }
        }

        private mutating func record(_ reply: String) {
            codes += reply.split(separator: "\r\n").compactMap { Int($0.prefix { $0 != " " }) }
        }
    }

    private static let opening = "EHLO c\r\nMAIL FROM:<>\r\nRCPT TO:<a@x>\r\nDATA\r\n"

    @Test(arguments: [
        ("MAIL FROM:<>|RCPT TO:<a@x>|DATA|LHLO c|HELO|QUIT|NOOP", "503 503 503 500 501 221"),
        (
            "helo c|mail from: b@y|rcpt to:<@hop:a@x>|RCPT TO:<b@y>|RCPT TO:<a@x|RSET|DATA",
            "250 250 250 550 501 250 503"
        ),
        (
            "EHLO c|MAIL FROM:<> SIZE=201|MAIL FROM:<> SIZE=x|MAIL FROM:<> A|MAIL FROM:<> size=200",
            "250 552 501 555 250"
        ),
        ("EHLO c|MAIL FROM:<a\rBcc: b>", "250 500"), ("EHLO c|STARTTLS|MAIL FROM:<>", "250 220"),
        ("EHLO c|MAIL FROM:<>|RCPT TO:<a@x>|RCPT TO:<down@x>|DATA|.", "250 250 250 250 354 451"),
        ("LHLO c|MAIL FROM:<>|RCPT TO:<down@x>|RCPT TO:<b>|RCPT TO:<a@x>|DATA|.", "250 250 250 550 250 354 451 250"),
    ])
    func `commands get their replies`(lines: String, codes: String) {
        let dialogue = Dialogue(lines.replacing("|", with: "\r\n") + "\r\n", isLMTP: lines.hasPrefix("LHLO"))
        #expect(dialogue.codes.map(String.init).joined(separator: " ") == codes)
    }

    @Test func `limits end a mail or the connection`() {
        func mail(_ size: Int) -> String { Self.opening + String(repeating: "a", count: size - 2) + "\r\n.\r\n" }
        #expect(Dialogue(mail(201) + mail(200)).codes == [250, 250, 250, 354, 552, 250, 250, 250, 354, 250])
        #expect(Dialogue(String(repeating: "a", count: 3_000)).codes == [500])
        #expect(Dialogue(String(repeating: "?\r\n", count: 30)).codes.dropFirst(20) == [421])
    }

    @Test func `content arrives unchanged however it is split, and only CRLF dot CRLF ends it`() {
        let alphabet = [".", "a", "\n.\n", "\r.\ra", "a\n.", "\0", "QUIT"]
        for seed in UInt64(1)...300 {
            var random = SeededRandom(seed: seed)
            let lines: [String] = (0..<random.next() % 8).map { _ in
                (0..<random.next() % 4).map { _ in alphabet[Int(random.next() % 7)] }.joined() + "\r\n"
            }
            let stuffed = lines.map { $0.hasPrefix(".") ? "." + $0 : $0 }.joined()
            let dialogue = Dialogue(Self.opening + stuffed + ".\r\nQUIT\r\n") {
                1 + Int(random.next() % (1 + seed % 20))
            }
            #expect(dialogue.contents == [Array(lines.joined().utf8)], "seed \(seed)")
            #expect(dialogue.codes == [250, 250, 250, 354, 250, 221], "seed \(seed)")
        }
    }

    @Test func `IMAP items are read in any order`() {
        let response = """
            * 1 FETCH (FLAGS (\\Seen) UID 6)\r
            * 2 FETCH (INTERNALDATE " 1-Jan-2000 00:00:00 -0100" rfc822.size 9 UID 7)\r

            """
        let summaries = IMAPSyntax.summaries(in: response)
        #expect(summaries.map(\.uid) == [7])
        #expect(summaries.first?.arrival == Date(timeIntervalSince1970: 946_688_400))
        #expect(IMAPSyntax.encode(folder: "R&D/台北\r\n") == "R&-D/&U,BTFwANAAo-")
    }
}

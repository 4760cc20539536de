import Asterisk
import Foundation
import NIOCore
import Primitives
import Testing

struct SIPMessageTests {
    private static let invite = [
        "INVITE sip:fernway01@192.0.2.1;line=abcdefg SIP/2.0",
        #"t: "Help <sip:1@x>" <sip:%2B4420;npdi@a.example:5060>"#,
        "i: one", "CSeq: 2 INVITE", #"Proxy-Authorization: Digest username="ann", realm="a","#,
        #"  nonce="SECRET", response="SECRET""#, "X-Telnyx-Token: SECRET", "", "v=0",
        "a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:SECRET|2^20",
    ].joined(separator: "\r\n")

    private func register(_ start: String, _ number: Int, _ more: String = "", isSent: Bool) throws -> SIPPacket {
        let text = "\(start)\r\nTo: <sip:ann@a.example>\r\nCall-ID: one\r\nCSeq: \(number) REGISTER\r\n\(more)\r\n\r\n"
        return SIPPacket(
            message: try #require(SIPMessage(text)), isSent: isSent, peerAddress: "192.0.2.1", peerPort: 5_060)
    }

    @Test func `a message is read with its compact and folded headers`() throws {
        let message = try #require(SIPMessage(Self.invite))
        #expect(message.status == nil && message.method == "INVITE" && message.callID == "one")
        let to = try #require(message["to"].flatMap(SIPMessage.address))
        #expect(to.user == "+4420" && to.host == "a.example")
        #expect(SIPMessage.address(in: "<tel:+4420;phone-context=x>;tag=1")?.user == "+4420")
    }

    @Test func `a redacted message has names but no secrets`() throws {
        let text = try #require(SIPMessage(Self.invite)).redacted
        #expect(!text.contains("SECRET") && !text.contains("abcdefg"))
        #expect(text.contains(#"Proxy-Authorization: username="ann", realm="a", [hidden]"#))
        #expect(text.hasSuffix("v=0\na=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:[hidden]"))
    }

    @Test func `a cut or padded datagram never reveals a secret`() throws {
        var datagram = ByteBuffer(string: "HEP3\0\0")
        let chunks: [(UInt16, [UInt8])] = [
            (3, [192, 0, 2, 1]), (4, [192, 0, 2, 2]), (7, [19, 196]), (8, [19, 197]), (15, Array(Self.invite.utf8)),
        ]
        for (type, bytes) in chunks {
            datagram.writeMultipleIntegers(UInt16(0), type, UInt16(6 + bytes.count))
            datagram.writeBytes(bytes)
        }
        let packet = try #require(SIPCapture(datagram)?.packet(ofAsteriskAt: "192.0.2.2"))
        #expect(!packet.isSent && packet.peerAddress == "192.0.2.1" && packet.peerPort == 5_060)
        var generator = SeededRandom(seed: 1)
        for _ in 0..<300 {
            let length = Int.random(in: 0..<datagram.readableBytes, using: &generator)
            #expect(SIPCapture(try #require(datagram.getSlice(at: 0, length: length))) == nil)
            let noise = (0..<8).map { _ in UInt8.random(in: 0...255, using: &generator) }
            let text = String(decoding: Array(Self.invite.utf8.prefix(length)) + noise, as: UTF8.self)
            #expect(SIPMessage(text)?.redacted.contains("SECRET") != true)
        }
    }

    @Test func `a registration fails by its final response, or by silence`() throws {
        let start = Date(timeIntervalSince1970: 0)
        let request = "REGISTER sip:a.example SIP/2.0"
        var registrations = Registrations()
        func outcome(after packets: [SIPPacket], seconds: Double = 0) -> Registrations.Outcome? {
            for packet in packets { registrations.take(packet, now: start) }
            return registrations.outcome(of: "Ann@a.example", now: start + seconds)
        }
        let challenge = try [
            register(request, 1, isSent: true), register("SIP/2.0 401 Unauthorized", 1, isSent: false),
        ]
        #expect(outcome(after: challenge) == nil)
        #expect(outcome(after: [], seconds: 11) == .unanswered)
        #expect(outcome(after: [], seconds: 121) == nil)
        let refusal = try [
            register(request, 2, "Authorization: Digest x", isSent: true),
            register("SIP/2.0 401 Unauthorized", 2, #"Warning: 399 a "Account locked""#, isSent: false),
        ]
        #expect(outcome(after: refusal, seconds: 60) == .refused(reason: "401 Unauthorized (Account locked)"))
        let success = try [register(request, 3, isSent: true), register("SIP/2.0 200 OK", 3, isSent: false)]
        #expect(outcome(after: success) == .accepted)
        // A stranger's attempt to register with Tandem under the same address.
        let foreign = try [register(request, 4, isSent: false), register("SIP/2.0 403 Forbidden", 4, isSent: true)]
        #expect(outcome(after: foreign, seconds: 60) == .accepted)
    }
}

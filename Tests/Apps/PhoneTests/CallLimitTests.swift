import Asterisk
import CallControl
import Foundation
import PhoneSetup
import Primitives
import Testing

struct CallLimitTests {
    private let start = Date(timeIntervalSince1970: 1_000_000)

    @Test func `people precede the dialer, and calls that have ended or waited too long leave the list`() {
        var pace = TrunkPace()
        func wait(_ ticket: String, at seconds: Double) -> Int? {
            let turn = pace.turn(of: ticket, isDialer: ticket != "person", limit: 1, now: start + seconds)
            return if case .due(let wait) = turn { Int((10 * wait).rounded()) } else { nil }
        }
        pace.start("first", on: "a", now: start)

        #expect(
            [wait("one", at: 0), wait("two", at: 0), wait("person", at: 0), wait("one", at: 0)] == [11, 22, 11, 22])
        #expect(wait("two", at: 3) == 0)
        pace.start("other", on: "b", now: start + 11)
        #expect(wait("two", at: 11) == nil)
    }

    @Test(
        arguments: [("Trunk CPS limit exceeded", 2, 2.0), ("Service Unavailable", 2, 2.0), ("No route", 9, nil)]
            as [(String, Int, Double?)])
    func `a burst teaches the rate, and a single refused number does not`(reason: String, taken: Int, rate: Double?) {
        var pace = TrunkPace()
        for index in 0..<10 { pace.start("", on: "\(index)", now: start + Double(index) / 100) }

        for index in taken..<10 {
            _ = pace.slowDown(after: CarrierRefusal(status: 503, reason: reason), of: "\(index)", now: start + 1)
        }

        #expect(pace.rate(limit: nil, now: start + 2) == rate)
        #expect(pace.rate(limit: nil, now: start + 62) == rate.map { 1.5 * $0 })
        #expect(pace.rate(limit: 50, now: start + 1_000) == 50)
    }

    @Test func `each caller's calls count for an hour`() {
        var volume = CallVolume()
        func call(_ caller: String, abroad: Bool, at seconds: Double = 0) -> CallVolume.Excess? {
            let now = start + seconds
            let call = CallVolume.Start(id: UUID().uuidString, caller: caller, time: now, isAbroad: abroad)
            let excess = volume.excess(of: call, perHour: 2, abroadPerHour: 1, now: now)
            guard excess == nil else { return excess }
            let additions = [volume.add(call, now: now), volume.add(call, now: now)]
            #expect(additions == [true, false])
            return nil
        }

        #expect([true, true, false, false].map { call("ann", abroad: $0) } == [nil, .callsAbroad, nil, .calls])
        #expect([call("bob", abroad: true), call("ann", abroad: true, at: 3_600)] == [nil, nil])
    }

    @Test func `a reservation counts until its call shows it, ends, or takes too long`() {
        var reservations = Reservations()
        func use(_ channel: String) -> ResourceUse { ResourceUse(.channels(trunk: "main"), by: channel) }
        func reserve(_ channel: String, beside holders: Set<String> = [], at seconds: Double = 0) -> Bool {
            reservations.reserve(use(channel), for: "call-" + channel, limit: 2, beside: holders, now: start + seconds)
        }

        let burst = [reserve("a"), reserve("b", beside: ["a"]), reserve("c"), reserve("b")]
        reservations.end([use("a")])
        let shown = [reserve("c", beside: ["a"]), reserve("c")]
        reservations.end(ofCalls: ["call-b"])
        let ended = [reserve("d"), reserve("e"), reserve("e", at: Reservations.lifetime)]

        #expect(burst == [true, true, false, true])
        #expect(shown == [false, true])
        #expect(ended == [true, false, true])
    }

    @Test func `a machine counts the starts of others, and adopts their rate unless its own is lower`() throws {
        var fast = TrunkPace()
        var slow = TrunkPace()
        let refusal = CarrierRefusal(status: 429, reason: "Too Many Requests")
        for channel in ["a", "b", "a", "c", "d"] { fast.noteStart(of: channel, at: start, now: start) }
        _ = fast.slowDown(after: refusal, of: "d", now: start)
        _ = slow.slowDown(after: refusal, of: "e", now: start)
        let three = try #require(fast.learned)
        let one = try #require(slow.learned)
        #expect(fast.rate(limit: nil, now: start) == 3)

        slow.learn(three, now: start)
        fast.learn(one, now: start)

        #expect(fast.rate(limit: nil, now: start) == 1)
        #expect(slow.rate(limit: nil, now: start) == 1)
    }

    @Test func `only an address without a right password is blocked, for ten minutes`() {
        var throttle = PasswordThrottle()
        throttle.record(isRight: true, from: "office", now: start)
        for address in Array(repeating: ["office", "stranger"], count: 10).joined() + ["typo"] {
            throttle.record(isRight: false, from: address, now: start)
        }

        #expect((throttle.offenders, throttle.blocked) == (["office", "stranger"], ["stranger"]))
        throttle.expire(now: start + 600)
        #expect(throttle.offenders == [])
    }

    @Test func `a call's id cannot put another address into the security log`() throws {
        let message = """
            SecurityEvent="ChallengeResponseFailed",SessionID="x",RemoteAddress="IPV4/UDP/192.0.2.1/1",\
            LocalAddress="IPV4/UDP/127.0.0.1/5060",RemoteAddress="IPV6/TLS/2001:db8::7/5061",Challenge="n"
            """
        let entry = SecurityLog.Entry(line: Array(try JSONEncoder().encode(["logmsg": ["message": message]])))

        #expect(entry?.address == "2001:db8::7" && entry?.isRight == false)
    }

    @Test func `the default limit forbids premium rate, and the islands of +1 are abroad`() {
        var plan = DialPlan()
        plan.country = "US"
        let numbers = ["+19005550123", "+449098790123", "+881612345678", "+14165550123", "+18765550123", "4711"]

        #expect(numbers.filter { plan.limitRefusal(of: $0, from: []) != nil } == Array(numbers.prefix(3)))
        #expect(numbers.filter { !plan.isAbroad($0) } == ["+19005550123", "+14165550123", "4711"])
    }

    @Test func `a carrier's reason loses phone numbers and control characters`() {
        let refusal = CarrierRefusal(status: 403, reason: "Number +44 20 7946 0123 is\u{1B} invalid D11.")

        #expect(refusal.text == "The carrier refused the call: 403 Number … is invalid D11.")
    }

    @Test(arguments: [
        ("user-to-user", "0441422d37;encoding=hex;purpose=isdn-uui", ["userToUser": "AB-7"]),
        ("user-to-user", "00fa08;encoding=hex", ["userToUser": "00fa08"]),
        (
            "diversion", "<tel:+4930>;reason=no-answer, <tel:1>",
            ["divertedFrom": "+4930", "diversionReason": "no-answer"]
        ),
        ("diversion", #"<sip:+4930@a>;privacy=full;reason="user-busy""#, ["diversionReason": "user-busy"]),
        ("privacy", "none", [:]), ("privacy", "header; id", ["callerWithheld": "true"]),
        ("x-order_id", "7", ["sipXOrderId": "7"]),
    ])
    func `a header becomes attributes`(name: String, value: String, attributes: [String: String]) {
        #expect(IncomingHeaders([name: value]) { $0 }.attributes == attributes)
    }

    @Test(arguments: 0..<20) func `any headers give bounded attributes`(seed: Int) {
        var generator = SeededRandom(seed: UInt64(seed))
        let pieces = ["<", ">", "sip:", ";", "encoding=hex", "reason=", "\"", "4a", "@", ",", "\u{0}", "é", " ", "x-"]
        func text(_ count: Int) -> String {
            (0..<count).map { _ in pieces.randomElement(using: &generator) ?? "" }.joined()
        }
        let names = ["Diversion", "User-to-User"] + (0..<100).map { "X-\($0)" + text($0 % 2) }
        let values = Dictionary(
            uniqueKeysWithValues: IncomingHeaders.wanted(among: names).map { ($0, text(seed * 20)) })

        let attributes = IncomingHeaders(values) { $0 }.attributes

        #expect(attributes.count <= IncomingHeaders.customLimit + 3)
        #expect(attributes.allSatisfy { $0.key.count <= 64 && $0.value.count <= 256 && !$0.value.contains("\u{0}") })
    }
}

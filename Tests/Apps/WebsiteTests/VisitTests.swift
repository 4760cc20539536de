import AppCore
import Engagement
import Foundation
import JSONDocuments
import Testing

@Suite struct VisitTests {
    private static let (cart, home) = (page("/cart"), page("/"))
    private static let onCart = #""trigger": {"conditions": [{"field": "page", "value": "/cart"}]}"#
    private static let shown = VisitEvent("offerShown", ["actionMap": "help"])

    /// One browser, whose clock moves only when a test says so.
    private struct Browser {
        var rules = SiteRules()
        var visitor = "v"
        var now = Date(timeIntervalSince1970: 1_800_000_000)
        var visit: Visit?

        var due: [String] { visit?.dueOffers(rules) ?? [] }
        var segments: Set<String> { visit?.segments ?? [] }

        mutating func startVisit(_ attributes: [String: String] = [:]) {
            visit = Visit(id: "visit", attributes: attributes, after: visit, rules, now: now)
        }

        @discardableResult mutating func send(_ events: VisitEvent...) -> [VisitEvent] {
            if visit == nil { startVisit() }
            let (rules, visitor, now) = (rules, visitor, now)
            var stored: [VisitEvent] = []
            for event in events { stored += visit?.apply(event, rules, visitor: visitor, now: now) ?? [] }
            return stored
        }
    }

    private static func page(_ path: String) -> VisitEvent { VisitEvent("pageView", ["path": path]) }

    private func part<Kind: APIModel>(_ fields: String) throws -> Kind {
        try Kind(json: JSONParser.parse(Array(#"{"name": "Part", "site": "shop", \#(fields)}"#.utf8)))
    }

    private func makeBrowser(offering fields: String) throws -> Browser {
        var browser = Browser()
        browser.rules.outcomes["buy"] = try part(#""reachedBy": [{"event": "purchase"}]"#) as SiteOutcome
        browser.rules.maps["help"] = try part(#""action": "content", \#(fields)"#) as ActionMap
        return browser
    }

    @Test func `a pattern needs its steps in order and starts again after its end`() throws {
        var browser = Browser()
        let pattern = #""pattern": [{"event": "add"}, {"event": "idle"}], "endsWith": [{"event": "purchase"}]"#
        browser.rules.segments["left"] = try part(pattern) as VisitorSegment
        browser.send(VisitEvent("idle"), VisitEvent("add"), Self.home)
        #expect(browser.segments.isEmpty)
        browser.send(VisitEvent("idle"), Self.home)
        #expect(browser.segments == ["left"])
        browser.send(VisitEvent("purchase"), VisitEvent("idle"))
        #expect(browser.segments.isEmpty)
    }

    @Test func `only a pattern with the visitor's scope continues in the next visit`() throws {
        var browser = Browser()
        for scope in ["visit", "visitor"] {
            let fields = #""scope": "\#(scope)", "pattern": [{"event": "add"}]"#
            browser.rules.segments[scope] = try part(fields) as VisitorSegment
        }
        browser.rules.segments["phone"] =
            try part(#""attributes": [{"field": "device", "value": "Mobile"}]"#) as VisitorSegment
        browser.send(VisitEvent("add"))
        #expect(browser.segments == ["visit", "visitor"])
        browser.startVisit(["device": "mobile"])
        browser.send(Self.home)
        #expect(browser.segments == ["visitor", "phone"])
    }

    @Test func `an offer is shown once in a visit and not again during the pause`() throws {
        var browser = try makeBrowser(offering: #"\#(Self.onCart), "coolingMinutes": 60"#)
        browser.send(Self.cart)
        #expect(browser.due == ["help"])
        let stored = browser.send(Self.shown, Self.shown)
        #expect(stored == [Self.shown])
        browser.now += 3_599
        browser.startVisit()
        browser.send(Self.cart)
        #expect(browser.due.isEmpty)
        browser.now += 1
        browser.send(Self.cart)
        #expect(browser.due == ["help"])
        browser.send(Self.shown)
        browser.now += 7_200
        browser.send(Self.cart)
        #expect(browser.due.isEmpty)
    }

    @Test func `an offer after an event stays due until the next page, and priority orders offers`() throws {
        var browser = try makeBrowser(offering: #""trigger": {"events": [{"event": "idle"}]}"#)
        browser.rules.maps["sale"] = try part(#""action": "content", "priority": 51, \#(Self.onCart)"#) as ActionMap
        browser.send(Self.cart, VisitEvent("idle"), VisitEvent("click"))
        #expect(browser.due == ["sale", "help"])
        browser.send(Self.home)
        #expect(browser.due.isEmpty)
    }

    @Test func `an acceptance counts only after the offer, and a goal only after qualifying`() throws {
        var browser = try makeBrowser(offering: #"\#(Self.onCart), "goal": "buy""#)
        let (accepted, purchase) = (VisitEvent("offerAccepted", ["actionMap": "help"]), VisitEvent("purchase"))
        let early = browser.send(Self.cart, accepted)
        #expect(early == [Self.cart])
        let stored = browser.send(Self.shown, accepted, Self.home, purchase, purchase)
        let reached = VisitEvent("outcomeReached", ["outcome": "buy", "name": "Part"])
        #expect(stored == [Self.shown, accepted, Self.home, purchase, reached, purchase])
        let offer = try #require(browser.visit?.offers["help"])
        #expect(offer.isAccepted && offer.isEngaged && offer.isConverted)
        browser.startVisit()
        browser.send(purchase, Self.cart)
        #expect(browser.visit?.offers.isEmpty == true)
    }

    @Test func `a fall of the score from its peak triggers an offer`() throws {
        var browser = try makeBrowser(offering: #""trigger": {"outcome": "buy", "scoreDrop": 0.3}"#)
        let examples = (0..<400).map { number in
            OutcomeModel.Example(moments: [number < 200 ? ["page:/returns"] : []], reached: number >= 160)
        }
        browser.rules.models["buy"] = OutcomeModel(learningFrom: examples)
        browser.send(Self.page("/returns"))
        #expect(browser.due.isEmpty)
        browser.startVisit()
        browser.send(Self.home, Self.page("/returns"))
        #expect(browser.due == ["help"])
        browser.send(VisitEvent("purchase"))
        #expect(browser.due.isEmpty && browser.visit?.scores.isEmpty == true)
    }

    @Test func `the control group has its share of the visitors, who stay in it and get no offer`() throws {
        let blank = try makeBrowser(offering: #"\#(Self.onCart), "goal": "buy", "controlPercent": 20"#)
        var heldBack = 0
        for number in 0..<2_000 {
            var browser = blank
            browser.visitor = "v\(number)"
            browser.send(Self.cart)
            let isControl = browser.visit?.offers["help"]?.isControl == true
            browser.startVisit()
            browser.send(Self.cart)
            #expect(browser.due.isEmpty == isControl)
            heldBack += isControl ? 1 : 0
        }
        #expect((340...460).contains(heldBack))
    }
}

import Foundation
import JSONDocuments
import Primitives
import Reporting
import TandemSDK
import Testing

@Suite struct ConversationFactsTests {
    /// Subject, second, event and fields: a decline, a failed connection, a transfer, a reopening, and a reused id.
    /// In queue b, a decline overtakes the report of its ring, and another offer never rings.
    private static let script = """
        conversation/c 0 waiting ticket=1 queue=a mediaType=message channel=sms
        conversation/c 0 messagePosted number=1 from=customer
        conversation/c 1 messagePosted number=2 from=system
        conversation/c 2 messagePosted number=3 from=customer
        conversation/c 8 messagePosted number=4 from=agent agent=cy
        conversation/c 8 messagePosted number=5 from=agent agent=cy
        conversation/c 9 held agent=cy
        conversation/c 10 waiting ticket=2 queue=b
        conversation/c 13 wrappedUp ticket=1 attempt=3 code=sold
        conversation/c 20 ended endReason=abandoned
        conversation/c 20 waiting ticket=3 queue=a mediaType=message channel=web
        conversation/c 22 ended endReason=cancelled
        conversation/c 9000 waiting ticket=1 queue=a mediaType=chat
        queue/a 0 waiting ticket=1 mediaType=message
        queue/a 1 alerting ticket=1 agent=ann attempt=1
        queue/a 1 returned ticket=1 attempt=1 outcome=declined
        queue/a 1 alerting ticket=1 agent=ben attempt=2
        queue/a 4 connected ticket=1 agent=ben attempt=2
        queue/a 5 returned ticket=1 attempt=2 outcome=withdrawn
        queue/a 7 connected ticket=1 agent=cy attempt=3
        queue/a 10 closed ticket=1 outcome=transferred
        queue/a 12 handled ticket=1 code=none talkSeconds=3
        queue/a 20 waiting ticket=3 mediaType=message
        queue/a 22 closed ticket=3 outcome=removed
        queue/a 9000 waiting ticket=1 mediaType=chat
        queue/b 10 waiting ticket=2 mediaType=message
        queue/b 11 returned ticket=2 agent=dee attempt=1 outcome=declined
        queue/b 12 returned ticket=2 agent=eve attempt=2 outcome=withdrawn
        queue/b 20 closed ticket=2 outcome=abandoned
        """

    private let streams: [[FactEvent]]

    init() throws {
        streams = try ["conversation/c", "queue/a", "queue/b"].map { subject in
            try Self.script.split(separator: "\n").filter { $0.hasPrefix(subject) }.compactMap(Self.event)
        }
    }

    private static func event(_ line: Substring) throws -> FactEvent? {
        let words = line.split(separator: " ").map(String.init)
        let fields: [JSONValue.Member] = words.dropFirst(3).map { word in
            let sides = word.split(separator: "=").map(String.init)
            return .init(sides[0], Int64(sides[1]).map(JSONValue.integer) ?? .text(sides[1]))
        }
        let time = TandemJSON.text(of: Date(timeIntervalSince1970: Double(words[1]) ?? 0))
        let type = "com.tandem.\(words[0].dropLast(2)).\(words[2]).v1"
        let document: JSONValue = [
            "id": "1", "type": .text(type), "subject": .text(words[0]), "time": .text(time), "data": .object(fields),
        ]
        return FactEvent(try TandemEvent(document))
    }

    private func rows(_ table: String, after events: [FactEvent]) throws -> [JSONValue] {
        var facts = ConversationFacts(id: "c")
        for event in events {
            facts.apply(event)
            facts.link()
        }
        let rows = try JSONParser.parse(TandemJSON.encode(facts))[table]?.list ?? []
        return rows.map { $0.setting("number", to: nil) }
    }

    private func interleaved(_ random: inout SeededRandom) -> [FactEvent] {
        var rest = streams
        let turns = streams.indices.flatMap { Array(repeating: $0, count: streams[$0].count) }
        return turns.shuffled(using: &random).map { rest[$0].removeFirst() }
    }

    @Test func `each entry and each failed offer has one row`() throws {
        let legs = try rows("legs", after: streams.flatMap { $0 })
        let summaries = legs.map { leg in
            ["interaction", "channel", "agent", "outcome", "wait", "code"]
                .compactMap { leg[$0]?.text ?? leg[$0]?.integer?.description }.joined(separator: ",")
        }
        let expected = [
            "0,sms,cy,answered,7000,sold", "0,sms,ann,declined,", "0,sms,ben,withdrawn,", "1,web,,removed,2000,",
            "2,,,",
            "0,sms,,abandoned,10000,", "0,sms,dee,declined,",
        ]
        #expect(summaries == expected)
    }

    @Test func `a response time runs from the oldest unanswered message to an agent's next one`() throws {
        let times = try rows("messages", after: streams[0]).map { $0["response"]?.integer }
        #expect(times == [nil, nil, nil, 8_000, nil])
    }

    @Test(arguments: ["legs", "interactions", "messages"])
    func `neither the order between entities nor a replay changes the rows`(table: String) throws {
        let expected = try rows(table, after: streams.flatMap { $0 })
        for seed in UInt64(1)...200 {
            var random = SeededRandom(seed: seed)
            let interrupted = interleaved(&random).prefix(Int(seed % 30))
            let rows = try rows(table, after: interrupted + interleaved(&random))
            #expect(rows.count == expected.count && expected.allSatisfy(rows.contains), "seed \(seed)")
        }
    }
}

import AppCore
import Bots
import FlowEngine
import Foundation
import JSONDocuments
import Primitives
import Testing
import TextAnalysis

/// Talks with a bot whose intents come from the real classifier.
private struct Chat: Understanding {
    static let document = """
        {"name": "Travel", "knowledgeBases": ["help"], "intents": [
          {"id": "book", "confirmation": "Fly from {{origin}} to {{destination}} on {{day}}?",
           "examples": ["book a flight", "I want to fly to Rome", "I need a plane ticket", "reserve a flight from Berlin to Oslo"],
           "slots": [
             {"name": "destination", "type": "list", "prompt": "Where to?", "cues": ["to"],
              "values": [{"value": "Paris"}, {"value": "Rome", "synonyms": ["Roma"]}, {"value": "New York"}]},
             {"name": "origin", "prompt": "From where?", "cues": ["from"]},
             {"name": "day", "type": "date", "prompt": "Which day?"}]},
          {"id": "balance", "examples": ["check my balance", "what is my account balance", "how much money is in my account"],
           "slots": [{"name": "pin", "type": "pattern", "formats": ["####"], "sensitive": true, "prompt": "Your PIN?"}]},
          {"id": "hours", "reply": "We never close.",
           "examples": ["what are your opening hours", "when do you open", "what time do you close", "opening times"]}]}
        """
    /// A Wednesday.
    static let now = Date(timeIntervalSince1970: 1_798_632_000)

    let bot: Bot
    let classifier: TextClassifier
    var dialog = Dialog(bot: "travel")

    init() throws {
        bot = try Bot(json: JSONParser.parse(Array(Self.document.utf8)))
        classifier = TextClassifier(bot.examples)
    }

    func intent(of text: String, in dialog: Dialog) -> Dialog.Task? {
        classifier.guesses(for: text).first.map { .init(intent: $0.label, confidence: $0.confidence) }
    }

    func answer(to text: String, beating rival: Double?) -> KnowledgeAnswer {
        KnowledgeAnswer(text: text.contains("luggage") ? "One bag is free." : nil)
    }

    @discardableResult
    mutating func send(_ message: String?, isEarly: Bool = false) async throws -> DialogTurn {
        var request = BotRequest(bot: "travel")
        (request.message, request.tasks, request.isEarly) = (message, ["book", "balance"], isEarly)
        var turn = DialogTurn(bot, dialog: dialog, request: request, now: Self.now)
        try await turn.run(with: self)
        dialog = turn.dialog
        return turn
    }
}

struct DialogTests {
    @Test func aTaskTakesItsSlotsFromTheRequestAndAcceptsACorrection() async throws {
        var chat = try Chat()
        #expect(try await chat.send("Book a flight from San Diego to Paris").reply.messages == ["Which day?"])
        #expect(try await chat.send("Friday").reply.messages == ["Fly from San Diego to Paris on 2027-01-01?"])
        #expect(try await chat.send("no, to roma").reply.messages == ["Fly from San Diego to Rome on 2027-01-01?"])
        let turn = try await chat.send("yes please")
        #expect(turn.reply.outcome == .task && turn.task?.slots["destination"] == "Rome")
        #expect(try await chat.send(nil).reply.messages == [chat.bot.texts.anythingElse])
        #expect(try await chat.send("No thanks, that's all").reply.outcome == .done)
    }

    @Test func aDigressionReturnsToTheOpenQuestion() async throws {
        var chat = try Chat()
        try await chat.send("book a flight")
        let resumed = [chat.bot.texts.resume, "Where to?"]
        #expect(try await chat.send("what are your opening hours?").reply.messages == ["We never close."] + resumed)
        #expect(try await chat.send("can I take luggage?").reply.messages == ["One bag is free."] + resumed)
        #expect(try await chat.send("check my balance").reply.expectsSensitiveMessage)
        let turn = try await chat.send("4711")
        #expect(turn.task?.slots == ["pin": "4711"] && turn.masked == Masking.placeholder)
        #expect(try await chat.send(nil).reply.messages == resumed)
    }

    @Test func onlyAnAnswerThatFollowsTheQuestionConfirms() async throws {
        var chat = try Chat()
        try await chat.send("book a flight from Oslo tomorrow")
        #expect(try await chat.send("2").reply.messages == ["Fly from Oslo to Rome on 2026-12-31?"])
        let early = try await chat.send("ok", isEarly: true)
        #expect(early.reply.outcome == .question && early.reply.messages.isEmpty)
        #expect(try await chat.send("1").reply.outcome == .task)
    }

    @Test func twoMissesHandOver() async throws {
        var chat = try Chat()
        #expect(try await chat.send("my toaster sings opera").result == .unmatched)
        #expect(try await chat.send("purple elephants").reason == .notUnderstood)
    }

    @Test func aVolunteeredSecretFillsOnlyItsSlot() async throws {
        var chat = try Chat()
        let turn = try await chat.send("check my balance, PIN 4711")
        #expect(turn.task?.slots == ["pin": "4711"] && !turn.masked.contains("4711"))
    }

    @Test func anyMessageGetsAReplyOrEndsTheDialog() async throws {
        let parts = [
            "book a flight", "balance", "to", "from", "Paris", "yes", "no", "cancel", "1234", "3 March", "?", "\u{0}",
            "\n",
            "é\u{301}", "-9223372036854775808", "$", "1,000", "in 255 days", "••••••", "{{1/0}}", "😀", "of", "½", "",
        ]
        var (random, chat) = (SeededRandom(seed: 62), try Chat())
        for _ in 0..<1_500 {
            let text = (0..<random.pick(0...4)).compactMap { _ in parts.randomElement(using: &random) }.joined(
                separator: " ")
            let turn = try await chat.send(text)
            #expect(turn.reply.outcome != .question || !turn.reply.messages.isEmpty, "\(text)")
            #expect(
                !turn.reply.messages.joined().contains("1234") && turn.dialog.open.count <= Dialog.depthLimit, "\(text)"
            )
            if turn.reply.outcome == .agent || turn.reply.outcome == .done { chat.dialog = Dialog(bot: "travel") }
        }
    }

    @Test(arguments: [
        ("date", "the 3rd of March please", "2027-03-03"), ("date", "Dec 31", "2026-12-31"),
        ("date", "tomorrow", "2026-12-31"),
        ("date", "last Monday", "2026-12-28"), ("date", "Friday 5 March 2027", "2027-03-05"),
        ("date", "30 February", nil),
        ("date", "today or tomorrow", nil), ("amount", "about €1,250 I think", "1250"),
        ("amount", "12,50 euros", "12.5"),
        ("number", "we are three", "3"), ("number", "2 or 3", nil),
        ("email", "it is Kim@example.org.", "kim@example.org"),
        ("phone", "+49 30 1234567", "+49301234567"),
    ])
    func answersAreReadByType(type: String, text: String, value: String?) throws {
        let slot = try BotSlot(json: ["name": "value", "prompt": "?", "type": .text(type)])
        #expect(SlotReader(text, masked: text, now: Chat.now).answer(for: slot) == value)
    }
}

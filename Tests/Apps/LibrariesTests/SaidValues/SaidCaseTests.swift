import Foundation
import SaidValues
import Testing

/// Runs the model-labelled tables in `Cases`.
///
/// A line `# kind settings @ offered` applies to the lines below it, and so does `# language tag`.
/// A case is `reading <- text | text`, where the
/// reading is a value, `-` for nothing, `?` and the candidates, or `ask` for either of the last two.
struct SaidCaseTests {
    /// Wednesday, 6 January 2027, 17:30 in Los Angeles. In UTC it is Thursday.
    static func context(language: String = "en") throws -> SaidContext {
        let zone = try #require(TimeZone(identifier: "America/Los_Angeles"))
        var context = SaidContext(
            now: try Date("2027-01-07T01:30:00Z", strategy: .iso8601), zone: zone, language: .named(language))
        context.question = "Your answer?"
        return context
    }

    @Test(arguments: [
        "numbers", "codes", "dates", "times", "choices", "replies", "sentences", "spanish", "french", "german",
        "others",
    ])
    func `each text has its reading`(table: String) throws {
        let file = URL.currentDirectory().appending(path: "Tests/Apps/LibrariesTests/SaidValues/Cases/\(table).txt")
        var kind = SaidKind.number
        var offered: [String] = []
        var language = "en"
        for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n") {
            if let tag = line.wholeMatch(of: /# language (.+)/)?.1 {
                language = String(tag)
                continue
            }
            if line.hasPrefix("# ") {
                let parts = line.dropFirst(2).split(separator: " @ ").map { $0.split(separator: " ").map(String.init) }
                kind = try Self.kind(parts[0][0], Array(parts[0].dropFirst()))
                offered = parts.dropFirst().first ?? []
                continue
            }
            let parts = line.components(separatedBy: " <- ")
            for text in parts[1].components(separatedBy: " | ") {
                let reading = SaidReader(text, in: try Self.context(language: language)).answer(kind, offered: offered)
                let shown =
                    reading.value ?? (reading == .nothing ? "-" : "? " + reading.candidates.joined(separator: " "))
                #expect(parts[0] == "ask" ? reading.value == nil : shown == parts[0], "\(text): \(shown)")
            }
        }
    }

    @Test(arguments: [
        ("I don't want to return it, I just want it fixed", "to return it"), ("please don't cancel it", "cancel it"),
        ("I want a repair not a refund", "a refund"), ("No refund please", "refund please"),
        ("I'm not returning it", "returning it"), ("exchange it instead of a refund", "a refund"),
        ("My order has not arrived", nil), ("I don't like the boots", nil), ("I won't be at home", nil),
        ("It is not here yet", nil), ("I'm not going to be home", nil), ("I never said return it", "return it"),
        ("They do not fit", nil), ("I can't log in", nil), ("I'm not happy with it", nil),
    ])
    func `a refusal is told from a complaint`(text: String, unwanted: String?) throws {
        #expect(Refusal(text, in: try Self.context())?.unwanted == unwanted)
    }

    @Test(arguments: [
        ("PIN four seven double one, thanks", "PIN ••••••, thanks"), ("it is 4, 7, 1, 1.", "it is ••••••."),
        ("forty-seven eleven", "••••••"), ("card 4111, 1111, 1111, 1111", "card ••••••"),
        ("card four" + String(repeating: " one", count: 15), "card ••••••"),
        ("PIN siebenundvierzig elf", "PIN ••••••"), ("es cuatro siete uno uno", "es ••••••"),
        ("c'est quarante-sept onze", "c'est ••••••"), ("once, at ten thirty am", "once, at ten thirty am"),
        ("two thousand dollars", "two thousand dollars"), ("at ten thirty am", "at ten thirty am"),
    ])
    func `secrets are masked however they are said`(text: String, masked: String) {
        #expect(SpokenMasking.masked(text, formats: ["####"]) == masked)
    }

    @Test func `a number in words is masked across utterances`() {
        var masking = SpokenMasking()
        let said = ["It is four one one one", "double one double one", "Thanks, two bags"]
        #expect(said.map { masking.masked($0) } == [said[0], "••••••", said[2]])
    }

    @Test func `dates are said in words but not inside links`() throws {
        let text = try Self.context().saying(
            ["2027-01-08", "15:30"], in: "On 2027-01-08 (15:30): x.test/?d=2027-01-08")
        #expect(text == "On Friday, 8 January 2027 (3:30 PM): x.test/?d=2027-01-08")
    }

    @Test(arguments: [
        ("When should we deliver?", "en"), ("Date of birth?", "en"), ("Was ist Ihr Wunschtermin am {{day}}?", "de"),
        ("Quelle date ?", "fr"), ("Qual é a data?", nil), ("Quando vuole venire?", nil), ("Wat is uw nummer?", nil),
        ("¿A qué hora?", "es"), ("", nil),
    ])
    func `a question shows its language`(text: String, tag: String?) {
        #expect(SaidLanguage.recognized(in: text)?.tag == tag)
    }

    @Test func `a message with too many numbers has no value`() throws {
        func email(after count: Int) throws -> Reading {
            SaidReader(String(repeating: "1 ", count: count) + "a@b.de", in: try Self.context()).answer(.email)
        }
        #expect(try email(after: 200) == .value("a@b.de"))
        #expect(try email(after: 201) == .nothing)
    }

    private static func kind(_ name: String, _ settings: [String]) throws -> SaidKind {
        switch name {
        case "code": return .code(formats: settings)
        case "score": return .score(1...5)
        case "phone": return .phone(country: settings.first)
        case "choice":
            let names = settings.map { $0.replacing("_", with: " ").components(separatedBy: "/") }
            return .choice(names.map { SaidChoice($0[0], synonyms: Array($0.dropFirst())) })
        default: return try #require(SaidKind.plain.first { "\($0)" == name })
        }
    }
}

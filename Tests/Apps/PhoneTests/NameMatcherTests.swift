import Primitives
import PhoneSetup
import Testing

struct NameMatcherTests {
    let matcher = NameMatcher([
        "john": ["John Smith"], "anna": ["Anna Weber"], "annaK": ["Anna Kowalski"], "jorg": ["Jörg Müller"],
        "kate": ["Katherine Phillips", "Kate"], "mary": ["Mary Ann van Dyke"], "nameless": ["", "42"],
    ])

    @Test(arguments: [
        ("John Smith", "john"), ("jon smyth.", "john"), ("Smith, John", "john"), ("Mr. Smith, please", "john"),
        ("I'd like to speak to Catherine Filips, thanks", "kate"), ("Kate", "kate"), ("Jorg Muller", "jorg"),
        ("Ana Veber", "anna"), ("Maryann Vandyke", "mary"),
    ])
    func `a name is found however it is spelled, and among other words`(text: String, id: String) {
        #expect(matcher.matches(of: text) == [id])
    }

    @Test func `a first name finds all who have it`() {
        #expect(matcher.matches(of: "Anna") == ["anna", "annaK"])
    }

    @Test(arguments: ["", "…", "42", "Anna Schmidt", "Quentin Zapata", "Hello, can you connect me please?"])
    func `other words find nobody`(text: String) {
        #expect(matcher.matches(of: text).isEmpty)
    }

    @Test func `among random names, each finds its own person`() {
        var random = SeededRandom(seed: 7)
        let syllables = ["an", "ber", "co", "del", "fi", "gor", "ha", "lin", "mü", "sch", "th", "zy"]
        func word() -> String { (0..<3).compactMap { _ in syllables.randomElement(using: &random) }.joined() }
        let names = (0..<40).map { _ in "\(word()) \(word())" }
        let crowd = NameMatcher(Dictionary(names.map { ($0, [$0]) }) { first, _ in first })
        for name in names { #expect(crowd.matches(of: "\(name), please").contains(name)) }
    }
}

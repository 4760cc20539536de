import Desktop
import Primitives
import Testing

struct MentionsTests {
    private let mentions = Mentions(colleagues: [
        .init(id: "sam", name: "Sam", username: "sam"), .init(id: "rivera", name: "Sam Rivera", username: "sam.r"),
        .init(id: "li1", name: "Li Wei", username: "li@example.com"), .init(id: "li2", name: "Li Wei", username: "wei"),
        .init(id: "juergen", name: "Jürgen Öz", username: "joz"), .init(id: "ming", name: "小明", username: "ming"),
        .init(id: "rene", name: "Rene", username: "r1"), .init(id: "rené", name: "René", username: "r2"),
        .init(id: "ipek", name: "İpek Groß", username: "ig"),
    ])

    @Test(arguments: [
        ("@sam, then @SAM RIVERA.", ["sam", "rivera"]), ("@sam.r and @Sam Rivera", ["rivera"]), ("Ask @sam.", ["sam"]),
        ("(@jürgen öz)", ["juergen"]), ("请@小明看看", ["ming"]), ("@li@example.com, @wei", ["li1", "li2"]),
        ("@jurgen oz, @ipek GROSS", ["juergen", "ipek"]), ("@rené and @Rene", ["rené", "rene"]), ("@Renè", []),
        ("@Li Wei", []), ("maya@sam and @samantha, @sam.lee, @sam@example.com", []), ("@", []),
    ])
    func `a text mentions exactly the colleagues whom it names`(text: String, ids: [String]) {
        #expect(mentions.find(in: text).map(\.colleague.id) == ids)
    }

    @Test func `every handle finds its colleague in any text, and is quoted as it was written`() {
        let alphabet = Array("az .,-@\nİßü李\u{301}\u{200F}".unicodeScalars)
        var random = SeededRandom(seed: 1)
        func noise() -> String {
            (0..<random.next() % 8).map { _ in String(alphabet[Int(random.next() % UInt64(alphabet.count))]) }.joined()
        }
        for _ in 0..<100 {
            for colleague in mentions.colleagues {
                let written = "@\(mentions.handle(of: colleague))"
                let found = mentions.find(in: "\(noise()) \(written) \(noise())")
                #expect(found.map(\.colleague) == [colleague] && found.map(\.text) == [written])
            }
        }
    }
}

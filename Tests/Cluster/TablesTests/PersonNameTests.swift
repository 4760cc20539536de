import Foundation
import Tables
import Testing

@Suite struct PersonNameTests {
    private struct Example: Decodable {
        let text: String
        let full: String
        let first: String?
    }

    @Test func `a name is read as the web app reads it`() throws {
        let file = URL.currentDirectory().appending(path: "web/src/shared/text/tests/personNames.json")
        for example in try JSONDecoder().decode([Example].self, from: Data(contentsOf: file)) {
            let name = PersonName(example.text)
            #expect([name.full, name.first] == [example.full, example.first], "\(example.text)")
        }
    }

    @Test func `a column with the surname first is turned round`() {
        #expect(PersonName.full(name: "Berg, Anna", first: nil, last: nil) == "Anna Berg")
    }
}

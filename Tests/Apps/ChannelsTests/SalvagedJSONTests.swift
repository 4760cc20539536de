import Channels
import JSONDocuments
import Testing

struct SalvagedJSONTests {
    private static let oddValues = [
        String(repeating: "[", count: 500) + String(repeating: "]", count: 500), #"{"\u00e9": 1, "e\u0301": 2}"#,
        "1e999", #""cut \ud83d""#,
    ]

    @Test(arguments: oddValues) func anOddValueLeavesItsNeighboursReadable(odd: String) {
        let page = Array(#"{"items": [{"odd": \#(odd), "text": "a\\\"],:\\"}, 2], "next": "n"}"#.utf8)
        let value = JSONValue.salvaged(from: page)
        #expect(value["items"]?.list?.first?["text"]?.text == #"a\"],:\"#)
        #expect(value["items"]?.list?.last?.integer == 2)
        #expect(value["next"]?.text == "n")
        for end in page.indices { #expect(JSONValue.salvaged(from: Array(page[..<end])) == .null) }
    }

    @Test func halfASurrogatePairBecomesAReplacementCharacter() {
        #expect(JSONValue.salvaged(from: Array(#""cut \uD83D""#.utf8)).text == "cut \u{FFFD}")
    }
}

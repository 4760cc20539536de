import Tables
import Testing

@Suite struct LabelTests {
    private let known = ["gold", "key-account", "haendler", "007", "c", "1.5", "a-b", "ab"]

    @Test(arguments: [
        ("GOLD", "gold"), ("Key\u{A0}Account", "key-account"), ("Händler", "haendler"), ("7", "007"), ("AB", "ab"),
    ])
    func `a label is found in another spelling`(written: String, label: String) {
        #expect(CellLabel.match(written, among: known) == label)
    }

    @Test(arguments: ["C++", "15", "a b", "golden", ""])
    func `a different or doubtful label is not found`(written: String) {
        #expect(CellLabel.match(written, among: known) == nil)
    }
}

import AppCore
import DataActions
import JSONDocuments
import Primitives
import Testing

@Suite struct DataActionTests {
    private func texts(seed: UInt64) -> [String] {
        var random = SeededRandom(seed: seed)
        let alphabet = Array("'\"\\%_ */+&aé\u{301}".unicodeScalars)
        return (0..<200).map { _ in
            "x" + String(String.UnicodeScalarView((0..<6).compactMap { _ in alphabet.randomElement(using: &random) }))
        }
    }

    @Test func `a quoted value is one literal that reads back unchanged`() throws {
        for (quoting, escape) in [(Quoting.soql, UInt8(ascii: "\\")), (.odata, UInt8(ascii: "'"))] {
            for text in texts(seed: 1) {
                var rest = try Array(quoting.fill(["'", "'"], with: [.text(text)]).utf8).dropFirst().dropLast()
                var read: [UInt8?] = []
                while let byte = rest.popFirst(), byte == escape || byte != UInt8(ascii: "'") {
                    read.append(byte == escape ? rest.popFirst() : byte)
                }
                #expect(read == Array(text.utf8), "\(quoting) \(text)")
            }
        }
    }

    @Test func `a mask hides a value that is encoded or cut off`() {
        for text in texts(seed: 2) {
            let mask = Mask([text])
            let hidden = mask.hiding("<\(FormEncoding.escape(text))>") + mask.hiding("<\(text)>", limit: 3)
            #expect(hidden == "<••••><••••…", "\(text)")
        }
    }

    @Test func `a database URL names one allowed host and nothing else`() {
        let policy = AddressPolicy(allowing: ["10.1.0.0/16"])
        let accepted = ["db.example/crm", "10.1.2.3:6432/crm"]
        let refused = [
            "10.2.0.1/crm", "[::1]/crm", "[::ffff:10.2.0.1]/crm", "/crm", "%2Frun/crm", "@socket/crm", "a,b/crm",
            "a/crm?host=/run", "a/host=b", "user@a/crm", "a:0/crm", "a:99999/crm", "a",
        ]
        let passing = (accepted + refused).filter { PostgresAddress.problem(of: "postgresql://" + $0, policy) == nil }
        #expect(passing == accepted)
    }
}

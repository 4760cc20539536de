import CardNumbers
import JSONDocuments
import Testing

struct CardMaskTests {
    private let mask = CardMask()

    @Test(arguments: [
        ("4111111111111111", "•••• 1111"), ("It's 4111-1111-1111-1111.", "It's •••• 1111."),
        ("4111.1111.1111.1111", "•••• 1111"), ("4111 – 1111 – 1111 – 1111", "•••• 1111"),
        ("4111, 1111, 1111, 1111", "•••• 1111"), ("4111\n1111\n1111\n1111", "•••• 1111"),
        ("4111 1111\n> 1111 1111", "•••• 1111"), ("4111\u{A0}1111\u{200B}1111\u{202F}1111", "•••• 1111"),
        ("4 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1", "•••• 1111"), ("41 11 11 11 11 11 11 11", "•••• 1111"),
        ("３７８２ ８２２４６３ １０００５", "•••• 0005"), ("رقم ٥٥٥٥٥٥٥٥٥٥٥٥٤٤٤٤", "رقم •••• 4444"),
        ("卡号4111111111111111。", "卡号•••• 1111。"),
        ("card4111111111111111exp12/28", "card•••• 1111exp12/28"), ("3056 930902 5904", "•••• 5904"),
        ("2223003122003222 or 6011111111111117", "•••• 3222 or •••• 1117"), ("4222222222222", "•••• 2222"),
        ("Order 2024 4111 1111 1111 1111", "Order 2024 •••• 1111"), ("4111 1111 1111 1111 2028", "•••• 1111 2028"),
        ("pay for the order: 4111111111111111", "pay for the order: •••• 1111"),
        ("+4915123456789 4111 1111 1111 1111", "+4915123456789 •••• 1111"),
        ("https://shop.example/pay?card=4111111111111111", "https://shop.example/pay?card=•••• 1111"),
        ("4242 4242 4242 4242 4242", "•••• ••••"),
    ])
    func `cards are masked as people type them`(text: String, masked: String) { #expect(mask.text(text) == masked) }

    @Test(arguments: [
        "4111111111111112", "1234567812345670", "411111111111116", "Order 402-1234567-1234565",
        "My order number is 4111111111111111", "ORD-4111111111111111", "AB4111111111111111",
        "4111111111111111@sms.example",
        "9400 4111 1111 1111 1111 00", "tracking 7000 4111 1111 1111 1111", "00340434161094042557",
        "1Z999AA10123456784",
        "DE95 4111 1111 1111 1111 00", "+4111111111111111", "+41 11 1111 1111 1111", "0049 4222 2222 2222 2",
        "490154203237518", "4006381333931", "0.4111111111111111", "41.11111111111111",
        "https://shop.example/p/4111111111111111", "41111111-1111-1111-abcd-ef0123456789", "The CVV is 123",
    ])
    func `other numbers stay`(text: String) { #expect(mask.text(text) == text) }

    @Test(arguments: [
        ("# cvv 123", "# cvv •••"), ("CVC2: 1234, #", "CVC2: •••, #"), ("# 12/28 123", "# 12/28 •••"),
        ("#|12|2028|123", "#|12|2028|•••"), ("# 1228 123", "# 1228 •••"),
        ("#\nMaya Chen\n03/29\n987", "#\nMaya Chen\n03/29\n•••"),
        ("# and the 3 digits on the back are 1 2 3", "# and the 3 digits on the back are •••"),
        ("#. The code on my card is 123", "#. The code on my card is •••"), ("#, 123 is the cvv", "#, ••• is the cvv"),
        ("# exp 12/2028 cvv 123", "# exp 12/2028 cvv •••"), ("# for 250 euros", "# for 250 euros"),
        ("# $250", "# $250"),
        ("#, zip code 1010, room 237", "#, zip code 1010, room 237"), ("#, 555-123-4567", "#, 555-123-4567"),
    ])
    func `codes are masked beside a card`(text: String, masked: String) {
        #expect(mask.text(text.replacing("#", with: "5555 5555 5555 4444")) == masked.replacing("#", with: "•••• 4444"))
    }

    @Test(arguments: [
        ("my card 4111 1111 1111 1112 exp 12/28 cvv 123", "my card •••• 1112 exp 12/28 cvv •••"),
        ("Visa 4111111111111112 123", "Visa •••• 1112 •••"), ("card 4111 1111 1111 1112 123", "card •••• 1112 •••"),
        ("4111 1111 1111 111 cvv 123", "•••• 1111 cvv •••"), ("1111 1111 1111 1112 cvc 123", "•••• 1112 cvc •••"),
        ("pay order 4111111111111112", "pay order 4111111111111112"), ("pay 4006381333931", "pay 4006381333931"),
    ])
    func `a mistyped card is masked beside a word about payment`(text: String, masked: String) {
        #expect(mask.text(text) == masked)
    }

    @Test func `a text file is masked in its own encoding, and another file stays`() {
        let text = "Köln;4111 1111 1111 1111\n"
        let masked = "Köln;•••• 1111\n"
        func wide(_ text: String) -> [UInt8] { text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] } }
        func latin(_ text: String) -> [UInt8] { text.utf16.map { UInt8($0) } }
        #expect(mask.file(Array(text.utf8)) == Array(masked.utf8) && mask.file(wide(text)) == wide(masked))
        #expect(mask.file(latin(text)) == latin("Köln;**** 1111\n"))
        #expect(mask.file(Array("%PDF-1.4 \(text)".utf8)) == nil && mask.file([1, 0, 0, 0] + text.utf8) == nil)
    }

    @Test func `a card is found across two stretches of a long file`() {
        let start = String(repeating: " ", count: 65_530)
        #expect(mask.file(Array("\(start)4111 1111 1111 1111.".utf8)) == Array("\(start)•••• 1111.".utf8))
    }

    @Test func `a swiped card loses its number and the data of both tracks`() {
        let tracks = "%B4111111111111111^LIN/MAYA ^2812101 00567?;4111111111111111=28121011234567?"
        #expect(mask.text(tracks) == "%B•••• 1111^LIN/MAYA ^•••?;•••• 1111=•••?")
        #expect(mask.text("4111111111111111=28121011234 ok") == "•••• 1111=••• ok")
        #expect(mask.text("B4111111111111111^2") == "B4111111111111111^2")
    }

    @Test func `only an American Express card has a bare code of four digits`() {
        #expect(mask.text("378282246310005 1234") == "•••• 0005 •••")
    }

    @Test(arguments: [
        (["•••• 1111"], "123", "•••"), (["4111111111111111"], "it's 12/28, 1234", "it's 12/28, •••"),
        (["12/28", "•••• 1111"], "123", "•••"), (["Maya Chen", "•••• 1111"], "cvv 123", "cvv •••"),
        (["Thanks a lot", "•••• 1111"], "123", "123"), (["•••• 1111"], "123 Main Street", "123 Main Street"),
        (["••••••"], "4711", "4711"), (["a", "b", "c", "•••• 1111"], "cvv 123", "cvv 123"), ([], "123", "123"),
    ])
    func `codes are masked in the messages after a card`(earlier: [String], text: String, masked: String) {
        #expect(mask.text(text, after: CardTrail(after: earlier)) == masked)
        #expect(masked == text || mask.dependsOnEarlier(text))
    }

    @Test(arguments: [
        ("<p>4111&nbsp;<b>1111</b> 1111&#32;1111</p>", "<p>•••• 1111<b></b></p>"),
        ("<td>4111</td><td>1111</td>\n<td>1111</td><td>1111</td>", "<td>•••• 1111</td><td></td>\n<td></td><td></td>"),
        ("<img alt=\"4111111111111111\"> 1 < 2", "<img alt=\"•••• 1111\"> 1 < 2"),
        (
            "<a href=\"https://a.example/4111111111111111\">x</a>",
            "<a href=\"https://a.example/4111111111111111\">x</a>"
        ),
    ])
    func `HTML keeps its markup`(html: String, masked: String) { #expect(mask.html(html) == masked) }

    @Test func `a request keeps its ids and its types`() {
        func request(_ card: JSONValue, _ number: JSONValue, _ code: JSONValue, _ text: JSONValue) -> JSONValue {
            let ids: JSONValue = "4111111111111111"
            let attributes: JSONValue = [
                "payment": ["cardNumber": number, "cvv": code], "notes": [card], "securityCode": text, "orderId": ids,
                "to": ids, "total": 4_111_111_111_111_111, "room": "237",
            ]
            return ["externalId": ids, "customer": ["handle": ids], "description": card, "attributes": attributes]
        }
        let given = request("4111 1111 1111 1111", 5_555_555_555_554_444, 123, "123")
        #expect(mask.request(given) == request("•••• 1111", 4_444, 0, "•••"))
        #expect(CardMask(isEnabled: false).request(given) == given)
    }
}

import MailFormat
import SMS
import Testing

struct NotificationTests {
    @Test(arguments: [
        ("a", 160, 1), ("a", 161, 2), ("a", 307, 3), ("€", 80, 1), ("€", 81, 2), ("ж", 70, 1), ("ж", 71, 2),
    ])
    func `a text has the parts of its alphabet`(character: String, count: Int, parts: Int) {
        let length = SMSLength(String(repeating: character, count: count))
        #expect(length.parts == parts && length.isUnicode == (character == "ж"))
    }

    @Test(arguments: [
        ("550 5.1.1 <a@b.example>: Recipient address rejected", true), ("550 No such user here 5.0.0", true),
        ("552 5.2.2 Mailbox full", false), ("550 5.7.1 Blocked: the sender's domain does not exist", false),
        ("450 4.1.1 user unknown", false), ("550 host 5.1.1.7 is listed", false),
    ])
    func `only a missing address counts as a hard bounce`(reply: String, isBad: Bool) {
        #expect(Bounce.namesBadAddress(reply) == isBad)
    }
}

/// The size of a text as SMS, with GSM-7 as the default alphabet and the usual concatenation header.
package struct SMSLength: Sendable {
    package let parts: Int
    /// Whether a character outside GSM-7 makes the whole text UCS-2.
    package let isUnicode: Bool

    /// - Parameter text: at most 8,000 code points.
    package init(_ text: String) {
        let envelope = ShortMessage(from: SMSAddress(""), to: SMSAddress(""))
        let messages = Concatenation.udh.messages(text, in: envelope, standard: .gsm, reference: 0)
        parts = messages.count
        isUnicode = messages.first?.dataCoding == 8
    }
}

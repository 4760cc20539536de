/// A trunk's final response to a call that was not answered.
package struct CarrierRefusal: Codable, Equatable, Sendable, Error, CustomStringConvertible {
    private static let reasonLimit = 120
    /// A run of this many digits could be a phone number.
    private static let shortestNumber = 6
    private static let ratePhrases = ["cps", "per second", "rate limit", "rate exceeded", "too many requests"]

    package let status: Int
    /// The reason phrase, without phone numbers, because logs and alerts quote it. Nil if no response arrived.
    package let reason: String?

    package init(status: Int, reason: String?) {
        self.status = status
        self.reason = reason.map(Self.cleaned)
    }

    package var description: String { ["\(status)", reason ?? ""].filter { !$0.isEmpty }.joined(separator: " ") }

    /// A sentence for users.
    package var text: String {
        if reason != nil { return "The carrier refused the call: \(description)." }
        return status == 408 ? "The carrier did not respond." : "The carrier could not be reached (\(status))."
    }

    /// Whether the carrier names its limit of calls a second.
    package var namesRate: Bool {
        status == 429 || Self.ratePhrases.contains { reason?.lowercased().contains($0) == true }
    }

    private static func cleaned(_ reason: String) -> String {
        let printable = reason.unicodeScalars.prefix(4 * reasonLimit).filter {
            ![.control, .format].contains($0.properties.generalCategory)
        }
        let masked = String(String.UnicodeScalarView(printable)).replacing(/\+?[0-9](?:[ ().-]{0,2}[0-9])+/) {
            $0.output.count(where: \.isNumber) < shortestNumber ? String($0.output) : "…"
        }
        var text = masked.prefix(reasonLimit).drop(while: \.isWhitespace)
        while text.last == "." || text.last?.isWhitespace == true { text.removeLast() }
        return String(text)
    }
}

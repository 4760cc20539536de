import Foundation

/// Finds how much of a mail GMime can parse in bounded time, memory and stack. GMime itself limits only the nesting.
///
/// It overestimates: any line that starts with two hyphens counts as the start of a part.
struct ParserBudget {
    /// GMime recurses for each colon in a list of addresses.
    static let groupLimit = 200
    private static let partLimit = 10_000
    private static let fieldLimit = 50_000
    /// The limits on the fields that GMime interprets while it parses: in one header, and in all.
    private static let headerByteLimit = 64 << 10
    private static let totalByteLimit = 2 << 20
    private static let messageFields: Set = [
        "from", "sender", "reply-to", "to", "cc", "bcc", "subject", "date", "message-id",
    ]

    private var parts = 0
    private var fields = 0
    private var totalBytes = 0
    private var hasDigest = false
    private var header: Header? = Header(isOutermost: true)

    private struct Header {
        var isOutermost = false
        var enclosesMessage = false
        var bytes = 0
        var groups = 0
    }

    /// Returns the length of the longest prefix that is within the budget.
    static func affordableLength(of bytes: [UInt8]) -> Int {
        var budget = ParserBudget()
        var start = 0
        while start < bytes.count {
            var end = bytes.lineEnd(from: start)
            if bytes[start] == 45, bytes.has("--", at: start) {
                budget.parts += 1
                guard budget.parts <= partLimit else { break }
                budget.header = budget.header ?? Header()
                if budget.hasDigest { budget.header?.enclosesMessage = true }
            } else if let header = budget.header {
                if bytes.isEmptyLine(at: start) {
                    budget.header = header.enclosesMessage ? Header() : nil
                } else {
                    while end < bytes.count, bytes.isContinuation(at: end) { end = bytes.lineEnd(from: end) }
                    guard budget.admit(bytes[start..<end], named: bytes.fieldName(at: start), to: header) else { break }
                }
            }
            start = end
        }
        return start
    }

    private mutating func admit(_ field: ArraySlice<UInt8>, named name: String?, to current: Header) -> Bool {
        guard name != nil || field.contains(58) else { return true }
        fields += 1
        guard fields <= Self.fieldLimit else { return false }
        guard let name else { return true }
        // The outermost header is parsed as that of a part, whose addresses GMime leaves alone.
        let isMessageField = !current.isOutermost && Self.messageFields.contains(name)
        guard isMessageField || name.hasPrefix("content-") else { return true }
        var next = current
        next.bytes += field.count
        // A repeated field makes GMime read the earlier ones again.
        totalBytes += next.bytes
        guard next.bytes <= Self.headerByteLimit, totalBytes <= Self.totalByteLimit else { return false }
        if isMessageField { next.groups += field.count { $0 == 58 } }
        if name == "content-type" {
            let value = String(decoding: field, as: UTF8.self).lowercased()
            hasDigest = hasDigest || value.contains("digest")
            next.enclosesMessage = next.enclosesMessage || value.contains("message")
        }
        header = next
        return next.groups <= Self.groupLimit
    }
}

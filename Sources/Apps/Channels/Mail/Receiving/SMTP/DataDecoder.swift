import MailFormat

/// Collects the content after DATA and removes the stuffed dots (RFC 5321, 4.5.2).
///
/// Only CRLF ends a line.
/// If a bare LF did, a mail could end early here and smuggle a second one past the server in front.
struct DataDecoder {
    /// A mail that is larger gets its final capacity at once, so that growing never holds it twice.
    private static let growthLimit = 1 << 20

    private(set) var content: [UInt8]
    /// The reply to a mail whose content is being discarded.
    private(set) var refusal: String?
    private let traceLength: Int
    private let sizeLimit: Int
    private var isAtLineStart = true

    /// - Parameter trace: header fields that precede the content and do not count towards its size.
    init(trace: String, sizeLimit: Int) {
        content = Array(trace.utf8)
        traceLength = trace.utf8.count
        self.sizeLimit = sizeLimit
    }

    static func tooLarge(_ limit: Int) -> String { "552 5.3.4 The mail is larger than \(limit) bytes" }

    mutating func refuse(_ reply: String) {
        content = []
        refusal = refusal ?? reply
    }

    /// Returns whether the mail has ended. It leaves up to two bytes unread if their meaning depends on the next.
    mutating func read(_ input: [UInt8], from offset: inout Int) -> Bool {
        var start = offset
        while offset < input.count {
            if isAtLineStart, input[offset] == UInt8(ascii: ".") {
                guard offset + 3 <= input.count else { break }
                append(input[start..<offset])
                if input.has(".\r\n", at: offset) {
                    offset += 3
                    // A file that was sent as it is may start with a byte order mark.
                    if content.has("\u{FEFF}", at: traceLength) {
                        content.removeSubrange(traceLength..<traceLength + 3)
                    }
                    return true
                }
                offset += 1
                start = offset
            }
            guard let feed = input.offset(of: "\n", from: offset) else {
                offset = input.last == 13 ? input.count - 1 : input.count
                isAtLineStart = false
                break
            }
            isAtLineStart = feed > offset && input[feed - 1] == 13
            offset = feed + 1
        }
        append(input[start..<offset])
        return false
    }

    private mutating func append(_ bytes: ArraySlice<UInt8>) {
        guard refusal == nil else { return }
        guard content.count + bytes.count <= traceLength + sizeLimit else { return refuse(Self.tooLarge(sizeLimit)) }
        if content.count > Self.growthLimit { content.reserveCapacity(traceLength + sizeLimit) }
        content += bytes
    }
}

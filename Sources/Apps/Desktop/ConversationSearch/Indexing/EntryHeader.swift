/// The start of `words` in an entry with much text, whose cost must not follow its size.
///
/// Such an entry has a first line with the header and the names, and then one line for each passage, after the digit of
/// its ``Passage/Kind/preference``. PostgreSQL can therefore choose the passage to show, and append new messages.
struct EntryHeader: Sendable {
    /// In bytes of text or of words. A shorter entry is read and written whole.
    static let shortestEntry = 2_000
    /// A condition on `search_conversations`.
    static let isPresent = "left(words, 1) = '#'"
    /// The condition of a partial index, which lists the long entries of earlier releases.
    static let isMissing = "octet_length(words) > \(shortestEntry) AND NOT \(isPresent)"

    /// The number of the newest message that was read.
    let lastNumber: Int
    /// The bytes that can still be added before the entry is built anew, without its oldest messages.
    let allowance: Int
    /// A digest of all that the entry has besides its messages, and of which messages are withdrawn.
    let basis: String

    /// It has no space.
    var text: String { "#\(lastNumber):\(allowance):\(basis)" }
}

extension EntryHeader {
    init?(_ text: String) {
        let parts = text.dropFirst().split(separator: ":")
        guard parts.count == 3, let number = Int(parts[0]), let allowance = Int(parts[1]) else { return nil }
        self.init(lastNumber: number, allowance: allowance, basis: String(parts[2]))
    }
}

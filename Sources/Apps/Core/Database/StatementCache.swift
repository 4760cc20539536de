/// Decides which statements a ``Session`` prepares: those that it runs repeatedly.
struct StatementCache {
    /// The most prepared statements of a session, including those that it no longer uses.
    private static let limit = 250
    private static let textLimit = 8_192
    private static let candidateLimit = 2_000
    private static let commands = ["SELECT", "INSERT", "UPDATE", "DELETE", "WITH"]

    /// A pooler can hand over a server session that still has another client's statements.
    private let prefix = "tandem_\(UInt64.random(in: 0 ... .max))_"
    private var statements: [String: (name: String, hasWildcard: Bool)] = [:]
    /// The hashes of the texts that have run once.
    private var candidates: Set<Int> = []
    private var count = 0

    var isFull: Bool { count >= Self.limit }

    /// Returns the name to run a statement by, or nil to send its text.
    ///
    /// The server refuses a prepared `SELECT *` once a migration has added a column. A transaction could not recover
    /// from that, so it sends the text.
    mutating func name(for text: String, inTransaction: Bool) -> (name: String, isNew: Bool)? {
        if let known = statements[text] { return inTransaction && known.hasWildcard ? nil : (known.name, false) }
        guard text.utf8.count <= Self.textLimit, Self.commands.contains(where: { text.hasPrefix($0) }) else {
            return nil
        }
        if candidates.count >= Self.candidateLimit { candidates = [] }
        guard !candidates.insert(text.hashValue).inserted else { return nil }
        let hasWildcard = zip(text.utf8, text.utf8.dropFirst()).contains {
            $1 == UInt8(ascii: "*") && $0 != UInt8(ascii: "(")
        }
        if inTransaction, hasWildcard { return nil }
        count += 1
        statements[text] = ("\(prefix)\(count)", hasWildcard)
        return ("\(prefix)\(count)", true)
    }

    mutating func remove(_ text: String) {
        statements[text] = nil
        candidates.remove(text.hashValue)
    }
}

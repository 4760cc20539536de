import Primitives
import Routing

/// How ids are made that nobody chooses: 128 bits in base32, behind a letter for their kind.
struct NameForm {
    private static let alphabet = Array("0123456789abcdefghjkmnpqrstvwxyz".utf8)
    private static let digits = 26

    let prefix: String

    static let conversation = NameForm(prefix: "c-")
    static let customer = NameForm(prefix: "p-")
    static let thread = NameForm(prefix: "t-")

    /// - Parameter source: what gives the same name again; nil: a name that nobody had before.
    func name(of source: String?) -> String {
        guard let source else {
            var random = SystemRandomNumberGenerator()
            return name(random.next(), random.next())
        }
        return name(StableHash.of("high \(source)"), StableHash.of("low \(source)"))
    }

    private func name(_ high: UInt64, _ low: UInt64) -> String {
        var rest = (UInt128(high) << 64) | UInt128(low)
        var text: [UInt8] = []
        for _ in 0..<Self.digits {
            text.append(Self.alphabet[Int(truncatingIfNeeded: rest & 31)])
            rest >>= 5
        }
        return prefix + String(decoding: text, as: UTF8.self)
    }

    /// False for what nothing of this kind can be called: nobody is asked then.
    func fits(_ text: String) -> Bool {
        text.hasPrefix(prefix) && text.utf8.count == prefix.utf8.count + Self.digits
            && text.utf8.dropFirst(prefix.utf8.count).allSatisfy(Self.alphabet.contains)
    }
}

/// How conversations are called.
enum ConversationName {
    /// The same for every repetition of a request: from the source's own name for it, else from its key.
    /// - Parameter isWorkItem: sources name these apart from their customers.
    static func derived(
        principal: String, externalID: String?, key: String?, isWorkItem: Bool = false
    ) -> ConversationID {
        let source =
            externalID.map { "\(isWorkItem ? "item" : "external") \(principal.utf8.count) \(principal) \($0)" }
            ?? key.map { "key \(principal.utf8.count) \(principal) \($0)" }
        return ConversationID(NameForm.conversation.name(of: source))
    }

    /// The thread that a source calls so. Its name is no part of it, since it may say whose it is.
    static func thread(_ key: String, in media: MediaType, principal: String) -> ThreadID {
        ThreadID(NameForm.thread.name(of: "\(media) \(principal.utf8.count) \(principal) \(key)"))
    }

    /// Nil when no conversation can have this id: nobody is asked then.
    static func id(_ text: String) -> ConversationID? {
        NameForm.conversation.fits(text) ? ConversationID(text) : nil
    }
}

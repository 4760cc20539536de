internal import PhoneNumbers
internal import Primitives

/// Allows a queue only one open callback for each phone number (routing-semantics 8).
struct NumberClaims: Sendable, Equatable, WireValue {
    private struct Claim: Sendable, Equatable {
        let conversation: ConversationID
        let since: Instant
        /// The conversation has reached the queue. The claim then lasts as long as it has a ticket there.
        var isFulfilled = false
    }

    private var claims: [String: Claim] = [:]
    private var numbers: [ConversationID: String] = [:]

    /// How long a claim lasts if its conversation does not reach the queue.
    private static let timeout = TimeSpan.seconds(60)
    private static let smallest = 64

    init() {}

    /// Returns the conversation that has a valid claim on the number.
    func holder(of number: String, at now: Instant, isHere: (ConversationID) -> Bool) -> ConversationID? {
        claims[number].flatMap { Self.isValid($0, at: now, isHere) ? $0.conversation : nil }
    }

    /// Returns the conversation that has claimed this number in another spelling, as earlier releases stored them.
    func holder(ofOtherSpelling number: String, at now: Instant, isHere: (ConversationID) -> Bool) -> ConversationID? {
        let spellings = (try? PhoneNumber(number))?.otherSpellings ?? []
        return spellings.compactMap { holder(of: $0, at: now, isHere: isHere) }.first
    }

    private static func isValid(_ claim: Claim, at now: Instant, _ isHere: (ConversationID) -> Bool) -> Bool {
        claim.isFulfilled ? isHere(claim.conversation) : claim.since + timeout > now
    }

    mutating func claim(
        _ number: String, for conversation: ConversationID, at time: Instant, isHere: (ConversationID) -> Bool
    ) {
        // Purge the expired claims whenever the count reaches a power of two.
        if claims.count >= Self.smallest, claims.count.nonzeroBitCount == 1 {
            for (number, claim) in claims where !Self.isValid(claim, at: time, isHere) { remove(number) }
        }
        remove(number)
        if let earlier = numbers[conversation] { remove(earlier) }
        enter(number, Claim(conversation: conversation, since: time, isFulfilled: isHere(conversation)))
    }

    /// Drops the claim of a conversation that has left the queue. It must claim the number again if it returns.
    mutating func release(_ conversation: ConversationID) {
        if let number = numbers[conversation] { remove(number) }
    }

    private mutating func enter(_ number: String, _ claim: Claim) {
        claims[number] = claim
        numbers[claim.conversation] = number
    }

    private mutating func remove(_ number: String) {
        if let claim = claims.removeValue(forKey: number) { numbers[claim.conversation] = nil }
    }

    func encode(into writer: inout ByteWriter) {
        writer.writeCount(claims.count)
        for (number, claim) in claims.sorted(by: { $0.key < $1.key }) {
            writer.write(number)
            writer.write(claim.conversation)
            writer.write(claim.since)
            writer.write(claim.isFulfilled)
        }
    }

    init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.readCount(each: 11)) {
            let number = try reader.readString()
            enter(
                number,
                Claim(
                    conversation: try reader.read(), since: try reader.readInstant(),
                    isFulfilled: try reader.readFlag()))
        }
    }
}

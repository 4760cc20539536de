/// The heading of a column that says whether a row is still active, or its person may be contacted.
struct MarkHeading: Sendable {
    enum Meaning {
        /// As “Unsubscribed” or “UNSUB_REASON”: any value but a no is a mark.
        case refusal
        /// As “Spring list opt-out”, but also “Unsubscribe link”: only a yes or a date is a mark.
        case likelyRefusal
        /// As “Accepts marketing” or “Enabled”: a no is a mark.
        case permission
        case status
        /// Active Directory's “userAccountControl”: the flag 2 is a mark.
        case accountFlags
    }

    private static let byteLimit = 200

    let meaning: Meaning
    let channels: Set<WithdrawalMarks.Channel>
    /// Whether it concerns the record, and not only contacting its person.
    let isOfRecord: Bool
    /// Whether a row without a yes has no consent.
    let statesConsent: Bool

    init?(_ heading: String, ofStaff: Bool) {
        guard heading.utf8.count <= Self.byteLimit else { return nil }
        let all = Heading.words(heading)
        guard MarkWords.unrelated.isDisjoint(with: all) else { return nil }
        // A remark in brackets can name the channel, and nothing else that counts.
        let words = Heading.words(String(heading.prefix { $0 != "(" && $0 != "[" }))
        let core = words.filter { !MarkWords.fillers.contains($0) && MarkWords.channels[$0] == nil }
        let key = core.joined()
        let timeless = core.filter { !MarkWords.details.contains($0) }.joined()
        let isMarketing = !MarkWords.marketing.isDisjoint(with: words)
        let named = Set(all.flatMap { MarkWords.channels[$0] ?? [] })
        let isEnding = MarkWords.endings.contains(timeless) || (ofStaff && MarkWords.leaving.contains(timeless))
        let isConsent = MarkWords.consents.contains(key)
        // Mailchimp has CLEAN_TIME, while “Clean” alone is good news.
        let isBounce = MarkWords.bounced.contains(timeless) || key == "cleantime"
        if isEnding || isBounce || MarkWords.refusals.contains(timeless) {
            meaning = .refusal
        } else if MarkWords.refusalStems.contains(where: { Self.has($0, among: words) }) {
            meaning = .likelyRefusal
        } else if isConsent || MarkWords.activity.contains(key) || (key.isEmpty && isMarketing) {
            meaning = .permission
        } else if key.isEmpty, !MarkWords.statuses.isDisjoint(with: words) {
            meaning = .status
        } else if words.joined() == "useraccountcontrol" {
            meaning = .accountFlags
        } else {
            return nil
        }
        channels = !named.isEmpty ? named : isBounce ? [.email] : Set(WithdrawalMarks.Channel.allCases)
        isOfRecord =
            named.isEmpty && !isMarketing && (isEnding || MarkWords.activity.contains(key) || meaning == .status)
        statesConsent = isConsent || (key.isEmpty && isMarketing && !MarkWords.statuses.isDisjoint(with: words))
    }

    /// Whether the stem starts a word. It can span words, as `optout` does in “Opt-out”.
    private static func has(_ stem: String, among words: [String]) -> Bool {
        words.indices.contains { words[$0...].joined().hasPrefix(stem) }
    }
}

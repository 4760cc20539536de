import AppCore
import Cryptography
import Foundation
import TandemSDK
import TermSearch
import TextAnalysis

/// A conversation as the index stores it, or an addition to that. The properties are the table's columns.
struct IndexEntry: Encodable, Sendable {
    enum State: String, Choice {
        case open, parked, snoozed, ended
    }

    private enum CodingKeys: String, CodingKey {
        case conversation, division, queue, media, channel, state, agents, subject, customer, passages, words, terms
        case sortKey = "sort_key"
        case hasGap = "has_gap"
        case isShortened = "is_shortened"
        case oldestMessage = "oldest_message"
    }

    static let messageLimit = 2_000
    /// The most bytes of a conversation's messages and notes. The newest are indexed.
    private static let textLimit = 200_000
    /// The bytes of messages that can be added to an entry. Each message counts as ``messageOverhead`` more.
    private static let allowance = 50_000
    private static let messageOverhead = 50
    private static let passageLength = 40_000
    private static let subjectLength = 200
    private static let subjectLimit = 20
    /// The attributes that channels set for their own use, or that are indexed as something else.
    private static let otherAttributes: Set<String> = [
        "channel", "deployment", "account", "to", "page", "timeZone", "visibility", "visitorName", "subject",
        Conversation.threadAttribute,
    ]

    let conversation: String
    let sortKey: Int
    let division: String
    let queue: String
    let media: String
    let channel: String?
    let state: State
    /// Those who were connected, the latest last.
    let agents: [String]
    let subject: String?
    let customer: ListedCustomer?
    /// Whether the cluster has lost messages.
    let hasGap: Bool
    let isShortened: Bool
    let oldestMessage: Date?
    let passages: [Passage]
    /// The words of each text as a ``Terms/line(of:)``, with bars between them. See ``EntryHeader`` for a long entry.
    private(set) var words = ""
    private(set) var terms: [String] = []

    /// If the content continues a stored entry, the passages and words are only those of its messages.
    init(_ content: Content) {
        let source = content.conversation
        let records = Self.visibleRecords(of: content)
        let isAddition = content.continued != nil
        let all = Self.passages(content.writtenTexts + (isAddition ? [] : content.otherTexts))
        let newest = Self.newest(of: all) { $0.text }
        let times = [source.endedAt, content.messages.last?.time] + source.segments.map(\.connectedAt)
        let subjects = Self.subjects(of: content)
        conversation = source.id
        sortKey = SortKey.of(source.id, at: times.compactMap(\.self).max() ?? source.createdAt)
        division = source.division
        queue = source.queue
        media = source.mediaType
        channel = content.channel
        state = content.state
        agents = content.agents
        subject = (subjects.first ?? all.first { $0.kind == .customer }).map {
            $0.text.prefix(Self.subjectLength).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
        customer = ListedCustomer(of: source, records)
        hasGap = content.hasGap
        isShortened = newest.count < all.count || content.isCut
        oldestMessage = content.messages.first?.time
        passages = isAddition ? all : Self.references(of: source) + subjects + newest
        let header = EntryHeader(
            lastNumber: content.lastNumber, allowance: Self.allowance(after: content), basis: Self.basis(of: content))
        index(names: Self.names(of: content), facts: Self.facts(of: content), header: header, isAddition: isAddition)
    }

    /// Returns false if the content continues a stored entry that needs more than its messages added.
    static func canBeMade(of content: Content) -> Bool {
        guard let stored = content.continued else { return true }
        return !content.hasGap && !content.isCut && stored.lastNumber <= content.conversation.messageCount ?? 0
            && allowance(after: content) >= 0 && basis(of: content) == stored.basis
    }

    private static func allowance(after content: Content) -> Int {
        guard let stored = content.continued else { return allowance }
        return content.writtenTexts.reduce(stored.allowance) { $0 - $1.passage.text.utf8.count - messageOverhead }
    }

    private static func basis(of content: Content) -> String {
        let texts = references(of: content.conversation) + subjects(of: content) + content.otherTexts.map(\.passage)
        let customer = ListedCustomer(of: content.conversation, visibleRecords(of: content))
        let parts: [[String]] = [
            names(of: content), facts(of: content).sorted(), texts.map(\.text).sorted(),
            content.withdrawn.map { String($0) }, [(try? customer.jsonText()) ?? ""],
        ]
        return Secrets.hex(Secrets.sha256(Array(parts.joined().joined(separator: "\0").utf8)))
    }

    static func newest<Item>(of items: [Item], text: (Item) -> String) -> [Item] {
        var size = 0
        return items.reversed().prefix {
            size += text($0).utf8.count
            return size <= textLimit
        }.reversed()
    }

    private mutating func index(names: [String], facts: [String], header: EntryHeader, isAddition: Bool) {
        let ofNames = names.map(Terms.words)
        let ofPassages = passages.map { Terms.words(of: $0.text) }
        let ofID = Terms.words(of: conversation)
        let lines = (ofNames + [ofID] + ofPassages).filter { !$0.isEmpty }
        var all = Set(facts + SortKey.index.blocks(ofKey: sortKey) + names.flatMap(SearchTerm.ofPhone))
        for word in Set(ofNames.joined()) { all.formUnion(SearchTerm.ofWord(word, shortestPrefix: 1)) }
        for word in Set(ofID + ofPassages.joined()) { all.formUnion(SearchTerm.ofWord(word, shortestPrefix: 3)) }
        for line in lines { all.formUnion(SearchTerm.ofNeighbours(line)) }
        words = lines.map(Terms.line).joined(separator: "|")
        let size = max(words.utf8.count, passages.reduce(0) { $0 + $1.text.utf8.count })
        if isAddition || size > EntryHeader.shortestEntry {
            let first = header.text + (ofNames + [ofID]).map(Terms.line).joined(separator: "/")
            words = first + zip(passages, ofPassages).map { "|\($0.kind.preference)\(Terms.line(of: $1))" }.joined()
        }
        terms = all.filter { !$0.isEmpty }.sorted() + TermFormat.marks(forWords: words)
    }

    private static func names(of content: Content) -> [String] {
        let source = content.conversation
        let recorded: [String] = visibleRecords(of: content).flatMap { [$0.name ?? ""] + $0.identifiers }
        return recorded + (source.customer ?? [:]).values.sorted()
            + [source.attributes["visitorName"], source.callback?.number].compactMap(\.self)
    }

    private static func facts(of content: Content) -> [String] {
        let source = content.conversation
        let customers = [source.customerId].compactMap(\.self) + content.customers.map(\.id)
        let values: [(SearchTerm.Fact, [String])] = [
            (.division, [source.division]), (.queue, [source.queue]), (.agent, content.agents),
            (.medium, [source.mediaType]), (.channel, [content.channel].compactMap(\.self)),
            (.state, [content.state.rawValue]), (.label, content.labels), (.customer, customers),
        ]
        return values.flatMap { fact, values in values.map(fact.term) }
    }

    /// A claim to be a customer of another division must not reveal that customer.
    private static func visibleRecords(of content: Content) -> [CustomerRecord] {
        let divisions = content.customers.flatMap { $0.divisions + $0.contactDivisions }
        let isKnownHere =
            divisions.isEmpty || divisions.contains("") || divisions.contains(content.conversation.division)
        return isKnownHere || content.conversation.customerUnverified != true ? content.customers : []
    }

    /// Returns the texts as they are stored, oldest first.
    private static func passages(_ texts: [Content.Text]) -> [Passage] {
        texts.sorted { $0.time < $1.time }
            .map { Passage(kind: $0.passage.kind, text: stored($0.passage.text)) }.filter { !$0.text.isEmpty }
    }

    /// Returns the different subjects of a thread's mails, the first one first.
    private static func subjects(of content: Content) -> [Passage] {
        let later = content.texts.filter { $0.passage.kind == .subject }.sorted { $0.time < $1.time }
        var seen: Set<String> = [""]
        return ([content.conversation.attributes["subject"] ?? ""] + later.map(\.passage.text)).map(stored)
            .filter { seen.insert($0).inserted }.prefix(subjectLimit).map { Passage(kind: .subject, text: $0) }
    }

    private static func references(of conversation: Conversation) -> [Passage] {
        let values = conversation.attributes.filter { !otherAttributes.contains($0.key) }.sorted(by: <).map(\.value)
        return ([conversation.externalId ?? ""] + values).map(stored).filter { !$0.isEmpty }
            .map { Passage(kind: .reference, text: $0) }
    }

    private static func stored(_ text: String) -> String { Masking.masked(Words.cleaned(text, limit: passageLength)) }
}

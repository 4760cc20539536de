/// The traces of a card in one sender's last messages, which decide how the next message is masked.
///
/// It holds no digits, so it can be stored: of an incomplete number it has only the network, the layout and two sums.
package struct CardTrail: Sendable, Equatable, Codable {
    /// The place of a piece of a number in an earlier message.
    package struct Piece: Sendable, Equatable, Codable {
        /// The number of messages after that one.
        package fileprivate(set) var age = 0
        /// In Unicode scalars.
        package let range: Range<Int>
    }

    /// The groups of a message that complete a number.
    struct Completion {
        let groups: ClosedRange<Int>
        let number: PartialCard
    }

    /// The number of earlier messages that matter.
    package static let messageLimit = 4
    /// The transcript's text for an answer that a flow has concealed.
    package static let concealedAnswer = "••••••"
    /// A code is masked in this many messages after its card.
    private static let codeReach = 3
    private static let partialLimit = 16

    /// The number of messages after the last card, while they hold only its details.
    private var cardAge: Int?
    /// The number of messages after the last card or other hidden number.
    private var secretAge: Int?
    /// Whether the sender has announced order numbers or the like, and has sent only numbers since.
    private var listsOtherNumbers = false
    /// Longest first.
    private var partials: [PartialCard] = []

    package init() {}

    /// - Parameter earlier: the sender's previous messages, newest first, masked or not.
    package init(after earlier: some Sequence<String>) {
        for message in earlier.prefix(Self.messageLimit).reversed() { add(message) }
    }

    package var neighbour: CardMask.Neighbour { cardAge != nil ? .card : secretAge != nil ? .nearby : .nothing }

    /// Continues with the sender's next message, masked or not.
    package mutating func add(_ message: String) {
        let text = ScannedText(Array(message.unicodeScalars))
        let finder = PieceFinder(text: text)
        let hasWholeCard = !NumberFinder(text: text).cards.isEmpty
        let hasCard = hasWholeCard || CardMask.hasMaskedCard(text) || completion(in: text) != nil
        func older(_ age: Int?) -> Int? { age.flatMap { $0 + 1 < Self.codeReach ? $0 + 1 : nil } }
        cardAge = hasCard ? 0 : SecurityCodeFinder(text: text).isCardDetails ? older(cardAge) : nil
        secretAge = hasCard || CardMask.hasHiddenNumber(text) ? 0 : older(secretAge)
        listsOtherNumbers = finder.announcesOtherNumbers || (listsOtherNumbers && finder.hasOnlyNumbers)

        for index in partials.indices {
            for piece in partials[index].pieces.indices { partials[index].pieces[piece].age += 1 }
        }
        partials.removeAll { $0.pieces[0].age >= Self.messageLimit }
        guard !hasCard, !listsOtherNumbers else { return }
        let continued = finder.continuation.map { run in partials.compactMap { $0.continued(by: run, in: text) } }
        partials = (continued ?? []) + finder.starts.compactMap { PartialCard($0, in: text) } + partials
        partials = Array(partials.sorted { $0.length > $1.length }.prefix(Self.partialLimit))
    }

    /// Returns the earlier pieces of the number that the message completes, also if the message is masked already.
    package func pieces(completedBy message: String) -> [Piece] {
        let text = ScannedText(Array(message.unicodeScalars))
        if let completion = completion(in: text) { return completion.number.pieces.dropLast() }
        // Three bullets are a code if there is a card before them.
        guard let bullets = PieceFinder(text: text).leadingBullets, bullets == 4 || (bullets < 4 && secretAge == nil)
        else { return [] }
        let newest = partials.compactMap(\.pieces.last?.age).min()
        // A list starts with a bullet too.
        return partials.first { $0.pieces.last?.age == newest && (bullets > 2 || $0.lacks(digits: bullets)) }?.pieces
            ?? []
    }

    /// Prefers the longest reading, which hides most.
    func completion(in text: ScannedText) -> Completion? {
        guard !partials.isEmpty else { return nil }
        for window in PieceFinder(text: text).ends {
            let numbers = partials.compactMap { $0.continued(by: window, in: text) }
            if let number = numbers.first(where: \.isComplete) { return Completion(groups: window, number: number) }
        }
        return nil
    }
}

/// One of an article's ``ArticlePassages``, with all that a search result shows of it. The index stores it, so that no
/// search parses an article.
struct StoredPassage: Codable, Sendable {
    let blocks: [ArticleText.Block]
    /// The heading under which it starts, unless it starts with its own.
    let heading: String?
    /// The next block, if the last one announces it with a colon.
    let sequel: String?
    /// Whether the article has no other passage.
    let isWhole: Bool

    var text: String { ([heading].compactMap(\.self) + blocks.map(\.text)).joined(separator: "\n\n") }

    /// Returns a block, together with the one that it announces.
    func paragraph(at index: Int) -> String {
        let own = blocks[index].text
        guard own.hasSuffix(":"), let next = index + 1 < blocks.count ? blocks[index + 1].text : sequel else {
            return own
        }
        return "\(own)\n\(next)"
    }
}

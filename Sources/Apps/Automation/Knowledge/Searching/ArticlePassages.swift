import TextAnalysis

/// An article's text in parts that a sentence encoder can read whole. They start at headings where possible.
///
/// The index refers to passages by number, so a change of these rules needs a new format of ``EntryTerms``.
struct ArticlePassages {
    /// In characters. An encoder such as MiniLM reads 256 tokens, including the title.
    private static let usualLength = 1_000

    /// The blocks of the text. Long ones are divided.
    private(set) var blocks: [ArticleText.Block] = []
    /// The blocks of each passage. There is at least one passage.
    private(set) var ranges: [Range<Int>] = []

    init(_ markdown: String) {
        let whole = ArticleText(markdown).blocks
        var length = Self.usualLength
        repeat {
            blocks = whole.flatMap { Self.pieces(of: $0, length: length) }
            ranges = Self.ranges(of: blocks, length: length)
            length += length / 4
        } while ranges.count > SearchIndex.passageLimit
    }

    var headings: String { blocks.filter(\.isHeading).map(\.text).joined(separator: "\n") }
    var all: [StoredPassage] { ranges.indices.map(passage) }
    var texts: [String] { all.map(\.text) }

    /// The number can be from an earlier version of the article.
    func passage(_ number: Int) -> StoredPassage {
        let range = ranges[min(number, ranges.count - 1)]
        let own = Array(blocks[range])
        return StoredPassage(
            blocks: own,
            heading: own.first?.isHeading == true ? nil : blocks[..<range.lowerBound].last(where: \.isHeading)?.text,
            sequel: own.last?.text.hasSuffix(":") == true ? blocks[range.upperBound...].first?.text : nil,
            isWhole: ranges.count == 1)
    }

    /// Fills each passage up to `length`, or to the next heading. A remainder of less than a fifth of that joins the passage before it.
    private static func ranges(of blocks: [ArticleText.Block], length: Int) -> [Range<Int>] {
        guard blocks.reduce(0, { $0 + $1.text.unicodeScalars.count }) > length else { return [blocks.indices] }
        var starts = [0]
        var filled = 0
        for (index, block) in blocks.enumerated() {
            let size = block.text.unicodeScalars.count
            let isFull = block.isHeading ? filled > length / 20 : filled + size > length && filled > length / 5
            if isFull, !blocks[index - 1].isHeading || filled > length {
                starts.append(index)
                filled = 0
            }
            filled += size
        }
        if starts.count > 1, filled < length / 5, starts.last.map({ blocks[$0].isHeading }) == false {
            starts.removeLast()
        }
        return zip(starts, starts.dropFirst() + [blocks.count]).map { $0..<$1 }
    }

    /// Divides a block between its lines, or else its sentences, or else its words.
    private static func pieces(of block: ArticleText.Block, length: Int) -> [ArticleText.Block] {
        func fits(_ text: some StringProtocol) -> Bool { text.unicodeScalars.count <= length }
        guard block.text.unicodeScalars.count > length + length / 5 else { return [block] }
        var pieces = [""]
        var filled = 0
        for line in block.text.split(separator: "\n").map(String.init) {
            let sentences = fits(line) ? [line] : Words.sentences(of: line)
            let parts = sentences.flatMap { fits($0) ? [$0] : $0.split(separator: " ").map(String.init) }
            for (index, part) in parts.enumerated() {
                let size = part.unicodeScalars.count + 1
                if filled > 0, filled + size > length {
                    pieces.append("")
                    filled = 0
                }
                pieces[pieces.count - 1] += (filled == 0 ? "" : index == 0 ? "\n" : " ") + part
                filled += size
            }
        }
        return pieces.map { ArticleText.Block(text: $0) }
    }
}

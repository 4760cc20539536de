/// The strings in a JSON file that may be cut off, damaged or of an unknown version.
struct QuotedTexts {
    /// A call's file has a few kilobytes. The rest of a larger file is ignored.
    private static let byteLimit = 1 << 20
    private static let conversationLimit = 8

    let all: Set<String>

    init(_ bytes: [UInt8]) {
        let pieces = bytes.prefix(Self.byteLimit).split(separator: UInt8(ascii: "\""))
        all = Set(pieces.map { String(decoding: $0, as: UTF8.self) })
    }

    var conversations: [String] {
        Array(all.filter { $0.wholeMatch(of: /c-[0-9a-z]{26}/) != nil }.sorted().prefix(Self.conversationLimit))
    }

    var numbers: [String] { all.filter { $0.wholeMatch(of: /\+?[0-9]{5,20}/) != nil }.sorted() }
}

import AppCore
import Channels
import JSONDocuments

/// The content that a bridge can deliver, as its administrator declares it.
package struct OpenContent: APIModel {
    package static let rules = [
        "textLength": FieldRule(.integer(1...32_768), title: "Longest text", note: "In characters.", standard: 4_000),
        "fileTypes": FieldRule(
            .text(3...100), note: "For example application/pdf, image/*, or */* for all. None turns files off.",
            standard: ["*/*"], count: 0...50),
        "fileKilobytes": FieldRule(.integer(1...10_000), title: "Largest file (kB)", standard: 10_000),
        "fileCount": FieldRule(.integer(1...10), title: "Files in one message", standard: 10),
        "quickReplies": FieldRule(
            .integer(0...13), title: "Quick replies in one message", note: "More are sent as a numbered list.",
            standard: 0),
        "cards": FieldRule(title: "Shows cards", note: "Otherwise cards are sent as text.", standard: false),
    ]

    let textLength: Int
    let fileTypes: [String]
    let fileKilobytes: Int
    let fileCount: Int
    let quickReplies: Int
    let cards: Bool

    package var limits: ContentLimits {
        ContentLimits(
            textLength: textLength, fileTypes: fileTypes, fileBytes: fileKilobytes * 1_000, fileCount: fileCount,
            quickReplies: quickReplies, cards: cards)
    }

    package func problems(at pointer: String) -> [FieldProblem] {
        fileTypes.enumerated().filter { $1.wholeMatch(of: #/\*/\*|[a-z]+/(\*|[a-z0-9.+_-]+)/#) == nil }.map {
            FieldProblem(
                "\(pointer)/fileTypes/\($0.offset)", "must be a content type in lower case, as image/png or image/*")
        }
    }
}

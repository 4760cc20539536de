/// A filter on event types: `*`, `conversation.*`, `conversation.ended`, or the full
/// `com.tandem.conversation.ended.v1`.
package struct EventPattern: Sendable {
    private static let namespace = "com.tandem."

    private let text: String
    private let isPrefix: Bool

    package init?(_ pattern: String) {
        var parts = pattern.trimmingPrefix(Self.namespace).split(separator: ".", omittingEmptySubsequences: false)
        isPrefix = parts.last == "*"
        if isPrefix { parts.removeLast() }
        let areWords = parts.allSatisfy { !$0.isEmpty && $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) } }
        guard areWords, (isPrefix ? 0...2 : 2...3).contains(parts.count) else { return nil }
        // A type without a version means version 1, so that a later version does not arrive as a second event.
        if isPrefix { parts.append("") } else if parts.count == 2 { parts.append("v1") }
        text = Self.namespace + parts.joined(separator: ".")
    }

    package func matches(_ type: String) -> Bool { isPrefix ? type.hasPrefix(text) : type == text }
}

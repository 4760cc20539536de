import CGumbo
import Foundation

/// Turns HTML into plain text, with `>` before the lines of a block quote.
package struct HTMLText {
    private typealias Node = UnsafeMutablePointer<GumboNode>

    private static let memoryLimit = 40 << 20
    private static let secondsLimit = 0.5
    private static let quoteDepthLimit = 5
    private static let linkLimit = 300
    /// Gumbo fails assertions when these are misnested, which would end the process. They become unknown elements.
    private static let unsafeTags = ["svg", "math", "template", "select", "isindex", "frameset"]
    private static let hidden: Set = ["head", "script", "style", "title"]
    private static let paragraphs: Set = ["p", "h1", "h2", "h3", "h4", "h5", "h6", "blockquote", "pre", "hr"]
    private static let blocks: Set = [
        "div", "tr", "li", "ul", "ol", "dt", "dd", "table", "section", "article", "header", "footer", "address",
        "center",
    ]

    private let isMarkdown: Bool
    private var output: [UInt8] = []
    private var pendingBreaks = 0
    private var hasPendingSpace = false
    private var quoteDepth = 0
    private var preformattedDepth = 0
    private var linkStart = 0

    private init(isMarkdown: Bool) { self.isMarkdown = isMarkdown }

    /// Returns nil if even the text without its markup is over Gumbo's budget.
    /// - Parameter isMarkdown: marks headings, and leaves out a web page's navigation and footer.
    package static func text(of html: String, isMarkdown: Bool = false) -> String? {
        var bytes = Array(html.utf8)
        var start = 0
        while let open = bytes.offset(of: "<", from: start) {
            start = bytes.has("/", at: open + 1) ? open + 2 : open + 1
            if unsafeTags.contains(where: { bytes.has($0, at: start) }) { bytes[start] = UInt8(ascii: "x") }
        }
        return render(bytes, isMarkdown, seconds: secondsLimit)
            ?? render(withoutTags(bytes), isMarkdown, seconds: 4 * secondsLimit)
    }

    /// Returns the charset of a `meta` element.
    package static func declaredCharset(in html: [UInt8]) -> String? {
        let key = "charset="
        guard let start = html.indices.prefix(1_024).first(where: { html.has(key, at: $0) }) else { return nil }
        let rest = String(decoding: html.dropFirst(start + key.count).prefix(40), as: UTF8.self)
        return rest.split { "\"'>;/ ".contains($0) }.first.map(String.init)
    }

    /// Keeps only the tags that hide their content, which cannot nest.
    private static func withoutTags(_ html: [UInt8]) -> [UInt8] {
        var text: [UInt8] = []
        var start = 0
        while let open = html.offset(of: "<", from: start) {
            text += html[start..<open]
            let kept = ["<style", "</style", "<script", "</script"].first { html.has($0, at: open) }
            text += (kept.map { $0 + ">" } ?? " ").utf8
            start = html.offset(of: ">", from: open).map { $0 + 1 } ?? html.count
        }
        return text + html[start...]
    }

    private static func render(_ html: [UInt8], _ isMarkdown: Bool, seconds: Double) -> String? {
        let arena = UnsafeMutableRawPointer.allocate(byteCount: memoryLimit, alignment: 8)
        defer { arena.deallocate() }
        guard let root = gumbo_parse_within(html, html.count, arena, memoryLimit, seconds) else { return nil }
        var writer = HTMLText(isMarkdown: isMarkdown)
        var stack: [(node: Node, isEnd: Bool)] = [(root, false)]
        while let (node, isEnd) = stack.popLast() {
            let type = node.pointee.type
            if type == GUMBO_NODE_TEXT || type == GUMBO_NODE_WHITESPACE { writer.write(node.pointee.v.text.text) }
            guard type == GUMBO_NODE_ELEMENT else { continue }
            let element = node.pointee.v.element
            let tag = String(cString: gumbo_normalized_tagname(element.tag))
            guard !hidden.contains(tag), !isMarkdown || (tag != "nav" && tag != "footer") else { continue }
            writer.pass(element, tag, isEnd: isEnd)
            guard !isEnd else { continue }
            stack.append((node, true))
            let children = UnsafeBufferPointer(start: element.children.data, count: Int(element.children.length))
            for case let child? in children.reversed() {
                stack.append((child.assumingMemoryBound(to: GumboNode.self), false))
            }
        }
        return String(decoding: writer.output, as: UTF8.self)
    }

    private mutating func pass(_ element: GumboElement, _ tag: String, isEnd: Bool) {
        if Self.paragraphs.contains(tag) { pendingBreaks = 2 }
        if Self.blocks.contains(tag) { pendingBreaks = max(pendingBreaks, 1) }
        if isMarkdown, !isEnd, tag.hasPrefix("h"), let level = Int(tag.dropFirst()) {
            write(String(repeating: "#", count: level) + " ")
        }
        switch (tag, isEnd) {
        case ("blockquote", _): quoteDepth += isEnd ? -1 : 1
        case ("pre", _): preformattedDepth += isEnd ? -1 : 1
        case ("td", _), ("th", _): hasPendingSpace = true
        case ("br", false): pendingBreaks += 1
        case ("li", false): write("- ")
        case ("a", false): linkStart = output.count
        case ("a", true): writeTarget(of: element)
        default: break
        }
    }

    private mutating func writeTarget(of link: GumboElement) {
        var attributes = link.attributes
        guard (1...Self.linkLimit).contains(output.count - linkStart),
            let value = gumbo_get_attribute(&attributes, "href")?.pointee.value, strlen(value) <= Self.linkLimit
        else { return }
        let target = String(cString: value)
        let label = String(decoding: output[linkStart...], as: UTF8.self).trimmingCharacters(
            in: .whitespacesAndNewlines)
        let isShown = label.contains(".") && (target.hasSuffix(label) || target.hasSuffix(label + "/"))
        if target.hasPrefix("http"), !isShown { write(" (\(target))") }
    }

    private mutating func write(_ text: UnsafePointer<CChar>) {
        var next = UnsafeRawPointer(text).assumingMemoryBound(to: UInt8.self)
        while next.pointee != 0 {
            let isFixedSpace = next[0] == 0xC2 && next[1] == 0xA0
            let byte = isFixedSpace ? 32 : next.pointee
            next += isFixedSpace ? 2 : 1
            if byte <= 32, preformattedDepth == 0 {
                hasPendingSpace = true
            } else if byte == 10 {
                pendingBreaks += 1
            } else {
                if pendingBreaks > 0 {
                    output += repeatElement(10, count: min(pendingBreaks, 2))
                    output += String(repeating: "> ", count: min(quoteDepth, Self.quoteDepthLimit)).utf8
                } else if hasPendingSpace {
                    output.append(32)
                }
                pendingBreaks = 0
                hasPendingSpace = false
                output.append(byte)
            }
        }
    }
}

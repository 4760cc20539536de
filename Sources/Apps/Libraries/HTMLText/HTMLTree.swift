import CGumbo
import Foundation

/// Parses HTML with Gumbo, within a budget of memory and time, and visits its nodes without recursion.
enum HTMLTree {
    /// The pointers are valid only during the visit.
    enum Step {
        /// The tag is in lower case, and empty for an unknown element.
        case open(GumboElement, tag: String)
        case close(GumboElement, tag: String)
        case text(UnsafePointer<CChar>)
    }

    private typealias Node = UnsafeMutablePointer<GumboNode>

    static let secondsLimit = 0.5
    private static let memoryLimit = 40 << 20
    /// Gumbo fails assertions when these are misnested, which would end the process. They become unknown elements.
    static let unsafeTags = ["svg", "math", "template", "select", "isindex", "frameset"]

    /// Returns false if the HTML is over the budget, without a visit, or as soon as it is too deep or too large.
    /// - Parameters:
    ///   - sizeLimit: on the sum of the elements' `size`.
    ///   - skips: leaves out an element with all its content.
    static func walk(
        _ html: [UInt8], seconds: Double = secondsLimit, depthLimit: Int = .max, sizeLimit: Int = .max,
        skipping skips: (String) -> Bool, visit: (Step) -> Void
    ) -> Bool {
        let bytes = withoutUnsafeTags(html)
        let arena = UnsafeMutableRawPointer.allocate(byteCount: memoryLimit, alignment: 8)
        defer { arena.deallocate() }
        guard let root = gumbo_parse_within(bytes, bytes.count, arena, memoryLimit, seconds) else { return false }
        var stack: [(node: Node, isEnd: Bool)] = [(root, false)]
        var depth = 0
        var size = 0
        while let (node, isEnd) = stack.popLast() {
            let type = node.pointee.type
            if type == GUMBO_NODE_TEXT || type == GUMBO_NODE_WHITESPACE { visit(.text(node.pointee.v.text.text)) }
            guard type == GUMBO_NODE_ELEMENT else { continue }
            let element = node.pointee.v.element
            let tag = String(cString: gumbo_normalized_tagname(element.tag))
            guard !skips(tag) else { continue }
            depth += isEnd ? -1 : 1
            if !isEnd { size += element.size }
            guard depth <= depthLimit, size <= sizeLimit else { return false }
            visit(isEnd ? .close(element, tag: tag) : .open(element, tag: tag))
            guard !isEnd else { continue }
            stack.append((node, true))
            let children = UnsafeBufferPointer(start: element.children.data, count: Int(element.children.length))
            for case let child? in children.reversed() {
                stack.append((child.assumingMemoryBound(to: GumboNode.self), false))
            }
        }
        return true
    }

    private static func withoutUnsafeTags(_ html: [UInt8]) -> [UInt8] {
        var bytes = html
        var start = 0
        while let open = bytes.offset(of: "<", from: start) {
            start = bytes.has("/", at: open + 1) ? open + 2 : open + 1
            if unsafeTags.contains(where: { bytes.has($0, at: start) }) { bytes[start] = UInt8(ascii: "x") }
        }
        return bytes
    }
}

extension GumboElement {
    /// The least number of bytes in which its start tag can be written, without the names of attributes.
    fileprivate var size: Int {
        var bytes = 3
        for case let entry? in UnsafeBufferPointer(start: attributes.data, count: Int(attributes.length)) {
            let stored = entry.assumingMemoryBound(to: GumboAttribute.self).pointee
            bytes += 2 + Int(strlen(stored.value))
        }
        return bytes
    }

    /// Returns the value of an attribute, with its character references decoded.
    func attribute(_ name: String) -> String? {
        var list = attributes
        return gumbo_get_attribute(&list, name)?.pointee.value.map { String(cString: $0) }
    }
}

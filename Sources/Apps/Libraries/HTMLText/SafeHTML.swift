import Foundation

/// HTML that runs nothing and loads nothing. It is written anew from allowed elements, attributes and styles.
package struct SafeHTML: Sendable {
    struct Element: Sendable {
        let tag: String
        var attributes: [String: String] = [:]
    }

    enum Token: Sendable {
        case open(Element)
        case close(String)
        case text(String)
    }

    package static let quoteStyle = "margin:0 0 0 .8ex;border-left:2px solid #ccc;padding-left:1ex"
    /// The most elements inside each other. Browsers and mail programs flatten or hang on far deeper pages.
    package static let depthLimit = 256
    /// The bytes by which the tags may exceed twice the source. Each paragraph repeats the unclosed elements.
    private static let growthLimit = 256 << 10
    /// The attributes that hold a user's words.
    private static let wordAttributes = ["alt", "href"]

    var tokens: [Token] = []
    var styleRules: [StyleSheet.Rule] = []
    /// The addresses of the pictures on other hosts, which are replaced by links.
    package internal(set) var remotePictures: [String] = []

    init() {}

    /// Returns nil if the HTML is over the parser's budget, nested beyond ``depthLimit``, or grows too much.
    /// - Parameter keepsLayout: also keeps tables, colours and styles, which can hide text from a reader.
    package init?(_ html: String, keepsLayout: Bool) {
        var sanitizer = Sanitizer(keepsLayout: keepsLayout)
        let bytes = Array(html.utf8)
        let isRead = HTMLTree.walk(
            bytes, depthLimit: Self.depthLimit, sizeLimit: 2 * bytes.count + Self.growthLimit,
            skipping: Sanitizer.dropped.contains
        ) { sanitizer.take($0) }
        guard isRead else { return nil }
        self = sanitizer.result
    }

    /// Plain text, with its lines and its runs of spaces.
    package init(text: String) {
        for line in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
            let spaced = line.replacingOccurrences(of: "  ", with: "\u{A0} ")
            let content: Token = line.allSatisfy(\.isWhitespace) ? .open(Element(tag: "br")) : .text(spaced)
            tokens += [
                .open(Element(tag: "div", attributes: ["dir": Self.direction(of: line)])), content, .close("div"),
            ]
        }
    }

    /// Returns nil unless the text has a line from right to left. Plain text cannot state that direction.
    package init?(rightToLeft text: String) {
        let lines = text.split(whereSeparator: \.isNewline)
        guard lines.contains(where: { Self.direction(of: $0) == "rtl" }) else { return nil }
        self.init(text: text)
    }

    /// A line's first letter decides. Some mail programs ignore `auto`, so right to left is stated.
    private static func direction(of line: Substring) -> String {
        let first = line.unicodeScalars.first { $0.properties.isAlphabetic }?.value ?? 0
        return [0x590...0x8FF, 0xFB1D...0xFDFF, 0xFE70...0xFEFC].contains { $0.contains(first) } ? "rtl" : "auto"
    }

    /// A fragment for the body of a page.
    package var markup: String {
        var markup = ""
        for token in tokens {
            switch token {
            case .open(let element):
                let attributes = element.attributes.sorted { $0.key < $1.key }
                markup += "<\(element.tag)\(attributes.map { " \($0.key)=\"\(Self.escaped($0.value))\"" }.joined())>"
            case .close(let tag): markup += "</\(tag)>"
            case .text(let text): markup += Self.escaped(text)
            }
        }
        return markup
    }

    /// The same content as plain text, with list markers, link targets and the names of pictures.
    package var text: String {
        (HTMLText.text(of: markup, style: .alternative) ?? "").trimmingCharacters(in: .newlines)
    }

    /// The `cid:` and `data:` addresses of the pictures, in order.
    package var pictures: [String] {
        tokens.compactMap { if case .open(let element) = $0 { element.attributes["src"] } else { nil } }
    }

    /// Returns the rules of the `style` elements, limited to the content of an element with this class.
    package func styleSheet(within name: String) -> String { StyleSheet.text(of: styleRules, within: name) }

    /// Gives each picture a new address, or removes it if that is nil.
    package func replacingPictures(_ address: (String) -> String?) -> SafeHTML {
        var copy = self
        copy.tokens = tokens.compactMap { token in
            guard case .open(var element) = token, let source = element.attributes["src"] else { return token }
            guard let replacement = address(source) else { return nil }
            element.attributes["src"] = replacement
            return .open(element)
        }
        return copy
    }

    /// Changes each run of text, each picture's name and each link's address. The results stay text.
    package func replacingText(_ change: (String) -> String) -> SafeHTML {
        var copy = self
        copy.tokens = tokens.map { token in
            switch token {
            case .text(let text): return .text(change(text))
            case .close: return token
            case .open(var element):
                for name in Self.wordAttributes { element.attributes[name] = element.attributes[name].map(change) }
                return .open(element)
            }
        }
        return copy
    }

    /// Works on bytes, because a combining mark would join the quotation mark before it into another character.
    private static func escaped(_ text: String) -> String {
        var bytes: [UInt8] = []
        for byte in text.utf8 {
            switch Unicode.Scalar(byte) {
            case "&": bytes += "&amp;".utf8
            case "<": bytes += "&lt;".utf8
            case ">": bytes += "&gt;".utf8
            case "\"": bytes += "&quot;".utf8
            default: bytes.append(byte)
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

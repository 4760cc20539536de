import CGumbo
import Foundation

/// Builds a ``SafeHTML`` from the nodes of a page. An element that is not allowed leaves only its content.
struct Sanitizer {
    /// These go with their content.
    static let dropped: Set = [
        "script", "title", "iframe", "object", "applet", "noembed", "noframes", "textarea", "option", "audio", "video",
    ]
    private static let empty: Set = ["br", "hr", "img", "col"]
    private static let textTags: Set = [
        "a", "b", "blockquote", "br", "code", "div", "em", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "i", "img", "li",
        "ol", "p", "pre", "s", "strong", "u", "ul",
    ]
    private static let layoutTags: Set = [
        "abbr", "address", "big", "caption", "center", "cite", "col", "colgroup", "dd", "del", "dl", "dt", "font",
        "ins",
        "mark", "q", "small", "span", "strike", "sub", "sup", "table", "tbody", "td", "tfoot", "th", "thead", "tr",
        "tt",
    ]
    /// These become `div`.
    private static let sections: Set = [
        "article", "aside", "figcaption", "figure", "footer", "header", "main", "section",
    ]
    private static let textAttributes = ["dir", "start"]
    private static let layoutAttributes = [
        "align", "bgcolor", "border", "cellpadding", "cellspacing", "class", "color", "colspan", "face", "height", "id",
        "lang", "rowspan", "size", "type", "valign", "width",
    ]
    /// Mail programs have no styles for these.
    private static let textStyles = ["blockquote": SafeHTML.quoteStyle, "img": "max-width:100%"]
    private static let linkSchemes = ["http://", "https://", "mailto:", "tel:"]
    private static let pictureSchemes = ["cid:"] + ["png", "jpeg", "gif", "webp"].map { "data:image/\($0);base64," }

    let keepsLayout: Bool
    private(set) var result = SafeHTML()
    /// The tag that was written for each open element.
    private var open: [String?] = []
    private var linkDepth = 0
    private var isInStyle = false

    init(keepsLayout: Bool) { self.keepsLayout = keepsLayout }

    mutating func take(_ step: HTMLTree.Step) {
        switch step {
        case .text(let text) where isInStyle:
            if keepsLayout { result.styleRules += StyleSheet.rules(in: String(cString: text)) }
        case .text(let text): result.tokens.append(.text(String(cString: text)))
        case .open(let source, let tag):
            isInStyle = tag == "style"
            let element = tag == "img" ? picture(source) : element(source, tag)
            if let element { result.tokens.append(.open(element)) }
            if element?.tag == "a" { linkDepth += 1 }
            open.append(element?.tag)
        case .close:
            isInStyle = false
            guard let tag = open.removeLast(), !Self.empty.contains(tag) else { return }
            if tag == "a" { linkDepth -= 1 }
            result.tokens.append(.close(tag))
        }
    }

    private func element(_ source: GumboElement, _ tag: String) -> SafeHTML.Element? {
        let isAllowed = Self.textTags.contains(tag) || (keepsLayout && Self.layoutTags.contains(tag))
        var element = SafeHTML.Element(tag: isAllowed ? tag : "div")
        for name in Self.textAttributes + (keepsLayout ? Self.layoutAttributes : []) {
            element.attributes[name] = source.attribute(name)
        }
        let style = keepsLayout ? source.attribute("style").map(StyleSheet.declarations) : Self.textStyles[tag]
        if style?.isEmpty == false { element.attributes["style"] = style }
        if tag == "a" {
            guard let address = Self.address(source.attribute("href"), in: Self.linkSchemes) else { return nil }
            element.attributes["href"] = address
        }
        let isSection = Self.sections.contains(tag) || tag == "tr" || (tag == "body" && !element.attributes.isEmpty)
        return isAllowed || isSection ? element : nil
    }

    private mutating func picture(_ source: GumboElement) -> SafeHTML.Element? {
        if let address = Self.address(source.attribute("src"), in: Self.pictureSchemes) {
            var picture = element(source, "img")
            picture?.attributes["src"] = address
            picture?.attributes["alt"] = source.attribute("alt")
            return picture
        }
        guard let address = Self.address(source.attribute("src"), in: ["http://", "https://", "//"]) else { return nil }
        let isPixel = ["width", "height"].contains { ["0", "1"].contains(source.attribute($0)) }
        guard !isPixel else { return nil }
        result.remotePictures.append(address)
        // An empty description marks a decoration.
        let name = source.attribute("alt") ?? "Picture"
        guard !name.isEmpty else { return nil }
        let label = SafeHTML.Token.text("[\(name)]")
        let link = SafeHTML.Element(
            tag: "a", attributes: ["href": address.hasPrefix("/") ? "https:" + address : address])
        result.tokens += linkDepth > 0 ? [label] : [.open(link), label, .close("a")]
        return nil
    }

    private static func address(_ text: String?, in schemes: [String]) -> String? {
        guard let address = text?.trimmingCharacters(in: .whitespacesAndNewlines) else { return nil }
        let start = Array(address.utf8.prefix(30))
        return schemes.contains { start.has($0, at: 0) } ? address : nil
    }
}

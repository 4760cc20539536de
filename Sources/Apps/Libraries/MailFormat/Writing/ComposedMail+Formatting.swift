import Foundation
import HTMLText

extension ComposedMail {
    /// Appends to the HTML, and embeds the pictures. Those that cannot be found are left out.
    /// - Parameter picture: returns the file for the id of a `cid:` address.
    package mutating func append(_ content: SafeHTML, picture: (String) -> File? = { _ in nil }) {
        var addresses: [String: String] = [:]
        let placed = content.replacingPictures { source in
            if let known = addresses[source] { return known }
            guard let file = source.contentId.map(picture) ?? File(dataURL: source) else { return nil }
            addresses[source] = "cid:\(contentId(ofPicture: pictures.count))"
            pictures.append(file)
            return addresses[source]
        }
        html = (html ?? "") + placed.markup
    }

    /// Appends a signature. A formatted one gives the mail an HTML part, if it has none.
    package mutating func sign(_ signature: String, formatted: SafeHTML? = nil) {
        if html == nil, formatted != nil { append(SafeHTML(text: text)) }
        text += "\n\n-- \n\(signature)"
        guard html != nil else { return }
        append(SafeHTML(text: "\n-- "))
        append(formatted ?? SafeHTML(text: signature))
    }
}

extension ComposedMail.File {
    /// Gmail and Outlook do not show `data:` addresses, so those pictures become parts too.
    fileprivate init?(dataURL: String) {
        let type = dataURL.prefix(30).dropFirst("data:".count).prefix { $0 != ";" }.lowercased()
        let digits = Data(dataURL.utf8.drop { $0 != UInt8(ascii: ",") }.dropFirst())
        guard let content = Data(base64Encoded: digits, options: .ignoreUnknownCharacters), !content.isEmpty else {
            return nil
        }
        self.init(name: "picture.\(type.dropFirst("image/".count))", contentType: type, content: Array(content))
    }
}

extension String {
    /// The id in a `cid:` address (RFC 2392).
    package var contentId: String? {
        guard prefix(4).lowercased() == "cid:" else { return nil }
        return dropFirst(4).removingPercentEncoding ?? String(dropFirst(4))
    }
}

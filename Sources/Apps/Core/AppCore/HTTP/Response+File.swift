import Foundation
import Hummingbird

extension Response {
    /// A download in a form that a browser never runs. Only images are shown inline.
    package init(file name: String, type: String, body: ResponseBody) {
        let encodedName =
            name.addingPercentEncoding(withAllowedCharacters: .alphanumerics.union([".", "-", "_"])) ?? "file"
        self.init(status: .ok, headers: [.contentType: type], body: body)
        headers[.contentDisposition] =
            "\(type.hasPrefix("image/") ? "inline" : "attachment"); filename*=UTF-8''\(encodedName)"
        headers[.contentSecurityPolicy] = "default-src 'none'; sandbox"
    }
}

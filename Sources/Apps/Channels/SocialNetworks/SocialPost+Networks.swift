import Channels
import Foundation
import Social

extension SocialPost {
    /// Attaches an image or a video, which becomes the post's content type.
    mutating func attach(_ url: String, as type: ContentType, needsCredentials: Bool = false) {
        let last = URL(string: url)?.lastPathComponent ?? ""
        let name = last.contains(".") ? last : type.rawValue
        let declared = name.hasSuffix(".mp4") ? "video/mp4" : "application/octet-stream"
        message.files.append(
            needsCredentials
                ? .remote(reference: url, name: name, contentType: declared)
                : .url(url, name: name, contentType: declared))
        contentType = type
    }
}

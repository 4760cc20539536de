import AppCore
import Channels
import Foundation
import Sentiment

/// A public post, review or private message on a social network, as an adapter has read it.
package struct SocialPost: Sendable {
    package enum ContentType: String, Choice {
        case text, image, video, link, review
    }

    /// Its `details` can have `url`, `handle`, `parentText`, `parentUrl` and `rating` (1 to 5), which
    /// the desktop shows.
    package var message: IncomingMessage
    /// Whether it was written to the account. A post that only a search found reaches an agent only by escalation.
    package var isAddressed: Bool
    package var time: Date
    package var contentType = ContentType.text
    /// The reference of the post that it replies to.
    package var parent: String?
    package var language: String?
    /// The sender's own classification, which replaces that of the rating and the text.
    var statedSentiment: Sentiment?

    package init(_ message: IncomingMessage, isAddressed: Bool, time: Date) {
        self.message = message
        self.isAddressed = isAddressed
        self.time = time
    }

    var rating: Int? { message.details["rating"].flatMap { Int($0) } }
    var threadKey: String { message.threadKey ?? message.from }

    func sentiment() -> Sentiment {
        statedSentiment ?? rating.flatMap { Sentiment(stars: $0) } ?? Sentiment(of: message.text, language: language)
    }
}

extension Sentiment: Choice {}

import Channels
import Foundation
import Social

/// One item of a webhook.
package enum GraphEvent: Sendable {
    case message(IncomingMessage)
    /// A reaction or a deletion. It needs no reply, so it starts no conversation.
    case remark(IncomingMessage)
    case post(SocialPost)
    /// A mention on Instagram, whose text must be fetched.
    case mention(media: String, comment: String?)
    case receipt(ReceiptState, of: String)
    case read(by: String, until: Date)
}

import ContactCentre
import Routing

extension IDFormat {
    /// Returns the id derived from `source`, or a random one if `source` is nil.
    func name(of source: String?) -> String {
        source.map(derived) ?? random { .random(in: .min ... .max) }
    }
}

/// The ids of conversations and threads in requests.
enum ConversationName {
    /// Derives a thread's id from a source's key. The id does not contain the key, which may identify a person.
    static func thread(_ key: String, in media: MediaType, principal: String) -> ThreadID {
        ThreadID(IDFormat.thread.name(of: "\(media) \(principal.utf8.count) \(principal) \(key)"))
    }

    /// Returns nil if no conversation can have this id, so that no shard needs to be queried.
    static func id(_ text: String) -> ConversationID? {
        IDFormat.conversation.fits(text) || IDFormat.workItem.fits(text) ? ConversationID(text) : nil
    }
}

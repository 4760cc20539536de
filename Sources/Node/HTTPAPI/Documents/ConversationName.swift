import ContactCentre
import Routing

extension NameForm {
    /// Returns the id derived from `source`, or a random one if `source` is nil.
    func name(of source: String?) -> String {
        source.map(derived) ?? random { .random(in: .min ... .max) }
    }
}

/// The ids of conversations and threads in requests.
enum ConversationName {
    /// The thread that a source calls so. Its name is no part of it, since it may say whose it is.
    static func thread(_ key: String, in media: MediaType, principal: String) -> ThreadID {
        ThreadID(NameForm.thread.name(of: "\(media) \(principal.utf8.count) \(principal) \(key)"))
    }

    /// Nil when no conversation can have this id: nobody is asked then.
    static func id(_ text: String) -> ConversationID? {
        NameForm.conversation.fits(text) || NameForm.workItem.fits(text) ? ConversationID(text) : nil
    }
}

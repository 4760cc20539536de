import Channels
import JSONDocuments

extension JSONValue {
    /// Returns the text at a path of member names, which a valid response has.
    func required(_ path: String...) throws -> String {
        guard let text = value(along: path)?.text else { throw ChannelFailure.unexpectedResponse }
        return text
    }
}

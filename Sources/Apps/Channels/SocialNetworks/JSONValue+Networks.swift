import Channels
import Foundation
import JSONDocuments
import TandemSDK

extension JSONValue {
    /// Returns the text at a path of member names.
    func string(_ path: String...) -> String? { value(at: path)?.text }

    /// Returns the items at a path of member names, or none.
    func items(_ path: String...) -> [JSONValue] { value(at: path)?.list ?? [] }

    func time(_ name: String) -> Date? { string(name).flatMap { try? TandemJSON.date(from: $0) } }

    func required(_ path: String...) throws -> String {
        guard let text = value(at: path)?.text else { throw ChannelFailure.unexpectedResponse }
        return text
    }

    private func value(at path: [String]) -> JSONValue? { path.reduce(self as JSONValue?) { $0?[$1] } }
}

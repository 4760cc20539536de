import Foundation
import JSONDocuments
import TandemSDK

extension JSONValue {
    /// Returns the RFC 3339 time at a path of member names, or nil if there is none.
    package func time(at path: String...) -> Date? {
        value(along: path)?.text.flatMap { try? TandemJSON.date(from: $0) }
    }
}

import Foundation
import JSONDocuments
import TandemSDK

extension TandemEvent {
    /// Makes the event that a resynchronization has missed, so that a failure to apply it is deferred like any other.
    package init(missed name: String, subject: String, data: JSONValue = [:], at time: Date) throws {
        try self.init([
            "id": "resynchronization", "type": .text("com.tandem.\(name).v1"), "subject": .text(subject),
            "time": .text(TandemJSON.text(of: time)), "data": data,
        ])
    }

    /// Returns `kind/id` if the event's data has an id in the field `kind`.
    func namedRecord(_ kind: String) -> String? { document["data"]?[kind]?.text.map { "\(kind)/\($0)" } }
}

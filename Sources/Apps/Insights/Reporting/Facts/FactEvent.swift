import Foundation
import JSONDocuments
import TandemSDK

/// An event of the feed, taken apart. `com.tandem.queue.waiting.v1` has the entity `queue` and the name `waiting`.
package struct FactEvent: Sendable {
    let entity: String
    let name: String
    /// The id of the entity.
    let subject: String
    let division: String
    let time: Date
    let data: JSONValue

    package init?(_ event: TandemEvent) {
        let words = event.type.utf8.split(separator: UInt8(ascii: "."))
        guard words.count == 5, let data = event.document["data"] else { return nil }
        entity = String(decoding: words[2], as: UTF8.self)
        name = String(decoding: words[3], as: UTF8.self)
        subject = String(decoding: event.subject.utf8.drop { $0 != UInt8(ascii: "/") }.dropFirst(), as: UTF8.self)
        division = event.division ?? ""
        time = event.time
        self.data = data
    }

    /// Leases and tickets share one sequence.
    var ticket: Int { integer(name == "leased" ? "lease" : "ticket") }

    subscript(field: String) -> String? { data[field]?.text }

    func integer(_ field: String) -> Int { Int(data[field]?.integer ?? 0) }
    func texts(_ field: String) -> [String]? { data[field]?.list?.compactMap(\.text) }
    func milliseconds(_ field: String) -> Double? { data[field]?.number.map { ($0 * 1_000).rounded() } }
}

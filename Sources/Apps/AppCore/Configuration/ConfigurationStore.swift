import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Reads the documents of one configuration kind through a cache, which a change on any instance clears.
package struct ConfigurationStore<Kind: ConfigurationKind>: Sendable {
    let schema = Kind.schema
    private let services: Services
    /// The lifetime bounds staleness if a signal is lost.
    private let cache = ExpiringCache<String, Kind?>(lifetime: 10, capacity: 10_000)
    private let subscription: Hub.Subscription

    /// The topic on which a change of any document of this kind is signalled.
    package static var topic: String { "configuration/\(Kind.info.path)" }

    package init(_ services: Services) {
        self.services = services
        subscription = services.hub.subscribe(to: Self.topic) { [cache] _ in cache.removeAll() }
    }

    package func document(_ id: String) async throws -> Kind? {
        try await cache.value(for: id, now: services.now) {
            let rows = try await services.database.query(
                "SELECT document FROM configuration WHERE kind = \(Kind.info.path) AND id = \(id)")
            return try rows.first.map { try TandemJSON.decode(Kind.self, from: stored($0).encoded) }
        }
    }

    /// Returns a row's document with the defaults of fields that were added after it was saved.
    func stored(_ row: Row) throws -> JSONValue {
        schema.fillingDefaults(try JSONParser.parse(Array(row.get("document", as: String.self).utf8)))
    }
}

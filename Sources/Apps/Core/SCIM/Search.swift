import JSONDocuments

/// The filter and page of a query (RFC 7644 section 3.4.2).
package struct Search: Sendable {
    static let pageLimit = 200

    /// The types to search. One that lacks the filter's attributes is left out.
    package let types: [ResourceType]
    /// Empty if the query has no filter.
    package let filters: [ResourceType: Filter]
    /// The number of matches to skip.
    package let offset: Int
    package let count: Int

    /// Reads the parameters from a search request, or from a query as an object of strings.
    package init(_ parameters: JSONValue, in types: [ResourceType]) throws {
        func number(_ name: String) throws -> Int? {
            guard let value = parameters[anyCase: name], value != .null else { return nil }
            guard let number = value.integer ?? value.text.flatMap({ Int64($0) }) else {
                throw SCIMError(.invalidValue, "\(name) must be a whole number.")
            }
            return Int(number)
        }
        offset = max(try number("startIndex") ?? 1, 1) - 1
        count = min(max(try number("count") ?? Self.pageLimit, 0), Self.pageLimit)
        guard let filter = parameters[anyCase: "filter"], filter != .null else {
            self.types = types
            filters = [:]
            return
        }
        guard let text = filter.text else { throw SCIMError(.invalidFilter, "The filter must be a string.") }
        var parsed: [ResourceType: Filter] = [:]
        var failure: (any Error)?
        for type in types {
            do { parsed[type] = try Filter(text, for: type) } catch { failure = failure ?? error }
        }
        if parsed.isEmpty, let failure { throw failure }
        self.types = types.filter { parsed[$0] != nil }
        filters = parsed
    }

    package static func listResponse(_ resources: [JSONValue], total: Int, offset: Int = 0) -> JSONValue {
        [
            "schemas": ["urn:ietf:params:scim:api:messages:2.0:ListResponse"], "totalResults": .integer(Int64(total)),
            "startIndex": .integer(Int64(offset + 1)), "itemsPerPage": .integer(Int64(resources.count)),
            "Resources": .list(resources),
        ]
    }
}

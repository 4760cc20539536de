import AppCore

/// The numbers of each country's police, ambulance and fire services.
enum EmergencyNumbers {
    private static let common: Set = ["112", "911", "999"]
    private static let byCountry = Dictionary(
        uniqueKeysWithValues: table.split(separator: "\n").map { row in
            (String(row.prefix(2)), Set(row.split(separator: " ").dropFirst().map(String.init)))
        })

    /// Returns the three most common numbers if the country is not known.
    static func of(country: String?) -> Set<String> { country.flatMap { byCountry[$0] } ?? common }

    /// Whether a number is one of those of the organization's country, or of an emergency location.
    static func contain(_ number: String, _ services: Services) async throws -> Bool {
        guard !number.hasPrefix("+") else { return false }
        if of(country: try await services.country()).contains(number) { return true }
        return try await !services.database.query(
            """
            SELECT FROM configuration
            WHERE kind = \(EmergencyLocation.info.path) AND document::jsonb->'numbers' @> to_jsonb(\(number)::text)
            """
        ).isEmpty
    }
}

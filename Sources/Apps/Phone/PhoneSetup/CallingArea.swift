import AppCore

/// The countries that share a calling code, or a global service. Each island of +1 is an area of its own, because calls
/// to it are charged as international.
struct CallingArea: Hashable, Sendable {
    /// Matches the area's premium-rate numbers, without their plus.
    private let premiumRate: String
    private let countries: [String]
    private let prefixes: [String]

    private static let all = table.split(separator: "\n").map(CallingArea.init)
    private static let byPrefix = Dictionary(
        uniqueKeysWithValues: all.flatMap { area in area.prefixes.map { ($0, area) } })
    private static let byCountry = Dictionary(
        uniqueKeysWithValues: all.flatMap { area in area.countries.map { ($0, area) } })

    private init(row: Substring) {
        let fields = row.split(separator: ";", omittingEmptySubsequences: false)
        countries = fields[0].split(separator: " ").map(String.init)
        prefixes = fields[1].split(separator: " ").map(String.init)
        premiumRate = String(fields[2])
    }

    init?(country: String) {
        guard let area = Self.byCountry[country] else { return nil }
        self = area
    }

    /// Returns nil unless the number is international, with a known calling code.
    init?(number: String) {
        let found = [4, 3, 2, 1].lazy.compactMap { Self.byPrefix[String(number.dropFirst().prefix($0))] }.first
        guard number.hasPrefix("+"), let found else { return nil }
        self = found
    }

    func isPremiumRate(_ number: String) -> Bool {
        !premiumRate.isEmpty && String(number.dropFirst()).fits(pattern: premiumRate)
    }
}

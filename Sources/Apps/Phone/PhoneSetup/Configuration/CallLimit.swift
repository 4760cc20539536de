import AppCore
import Database
import JSONDocuments

/// Bounds the cost of a stolen password or of an abused forward.
package struct CallLimit: ConfigurationKind {
    package static let info = KindInfo.telephony(
        "call-limits", "Call limits", "call limit",
        "Limits on outside calls, against toll fraud. Without any, the default values apply.")
    /// Applies where no document does.
    static let standard = CallLimit(
        name: "Default", divisions: [], allowsPremiumRate: false, countries: [], callsPerHour: 300,
        callsAbroadPerHour: 60, callsAbroadAtOnce: 20, minutesAbroad: 240)
    /// Only the previous release reads this table, while it runs beside this one.
    static let migration = """
        CREATE TABLE call_limit_defaults (id boolean PRIMARY KEY);
        INSERT INTO call_limit_defaults SELECT true WHERE NOT EXISTS (SELECT FROM migrations WHERE feature = 'telephony');
        """
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "divisions": FieldRule(
            .identifier, note: "Without any, the limit is for all divisions that have none of their own.", standard: [],
            count: 0...100, unique: ""),
        "allowsPremiumRate": FieldRule(title: "Allow premium-rate and satellite numbers", standard: false),
        "countries": FieldRule(
            .text(2...2), title: "Countries abroad", note: "Codes such as FR. Without any, routes alone decide.",
            standard: [], count: 0...250, unique: ""),
        "callsPerHour": count(standard.callsPerHour, "Calls an hour", "For each user."),
        "callsAbroadPerHour": count(
            standard.callsAbroadPerHour, "Calls abroad an hour", "For each user, and each number that forwards."),
        "callsAbroadAtOnce": count(standard.callsAbroadAtOnce, "Calls abroad at once", "For all callers together."),
        "minutesAbroad": FieldRule(
            .integer(1...10_000), title: "Longest call abroad (minutes)",
            standard: .integer(Int64(standard.minutesAbroad))),
    ]

    package let name: String
    let divisions: [String]
    let allowsPremiumRate: Bool
    let countries: [String]
    package let callsPerHour: Int
    package let callsAbroadPerHour: Int
    package let callsAbroadAtOnce: Int
    package let minutesAbroad: Int

    private static func count(_ standard: Int, _ title: String, _ note: String) -> FieldRule {
        FieldRule(.integer(0...100_000), title: title, note: note, standard: .integer(Int64(standard)))
    }

    package func problems() -> [FieldProblem] {
        countries.enumerated().filter { CallingArea(country: $0.element) == nil }.map {
            FieldProblem("/countries/\($0.offset)", "must be a country's code in capitals, such as FR")
        }
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await requireUnique(id, at: "/divisions", limit: 500, services, in: transaction) {
            $0.divisions.sorted().joined(separator: " ")
        }
    }
}

extension DialPlan {
    /// Returns the limit for a caller of these divisions, with its id. That of the defaults is empty.
    package func limit(for divisions: [String]) -> (id: String, limit: CallLimit) {
        let own = limits.filter { $0.value.divisions.contains(where: divisions.contains) }.min { $0.key < $1.key }
        if let found = own ?? limits.first(where: \.value.divisions.isEmpty) { return (found.key, found.value) }
        return ("", .standard)
    }

    /// Whether the number is neither in the organization's country nor in that of one of its numbers. If none of those
    /// is known, no number is abroad.
    package func isAbroad(_ number: String) -> Bool {
        let home = ownAreas.union([country.flatMap(CallingArea.init(country:))].compactMap(\.self))
        return number.hasPrefix("+") && !home.isEmpty && !home.contains { $0 == CallingArea(number: number) }
    }

    /// Returns a sentence if the caller's limit forbids the number.
    package func limitRefusal(of number: String, from divisions: [String]) -> String? {
        let limit = limit(for: divisions).limit
        let area = CallingArea(number: number)
        if !limit.allowsPremiumRate, area?.isPremiumRate(number) == true {
            return "The call limit \"\(limit.name)\" forbids premium-rate and satellite numbers such as \(number)."
        }
        guard !limit.countries.isEmpty, isAbroad(number),
            !limit.countries.contains(where: { CallingArea(country: $0) == area })
        else { return nil }
        return "The call limit \"\(limit.name)\" forbids calls to the country of \(number)."
    }
}

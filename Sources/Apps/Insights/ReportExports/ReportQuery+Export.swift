import AppCore
import Foundation
import Reporting

extension ReportQuery {
    /// Refuses a zone that PostgreSQL knows and Foundation does not, which would give a file wrong times.
    func zone() throws -> TimeZone {
        guard let zone = TimeZone(identifier: timeZone ?? "UTC") else {
            throw Problem.invalid("/query/timeZone", "is not a time zone that exports support")
        }
        return zone
    }

    func validateForExport(as user: Principal, _ services: Services) async throws {
        try await Reports(services).validate(self, as: user, at: "/query")
        _ = try zone()
    }
}

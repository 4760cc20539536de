import AppCore
import Foundation
import JSONDocuments

/// The preview of the holidays in a calendar file.
package enum HolidayImport: Feature {
    package static let name = "holiday-import"
    package static let migrations: [String] = []

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func install(in registry: inout Registry, _ services: Services) {
        let administrator = Access(.roles([.admin])) { call in
            let user = try await call.principal()
            guard user.clusterRoles.contains(.admin) else {
                throw Problem.forbidden("Only administrators can import holidays.")
            }
            return user
        }
        registry.routes.append(
            Route(
                .post, "/holiday-previews", "List the holidays in an iCalendar file, without storing them",
                access: administrator,
                query: [.optional("timeZone", .text(1...64), "Of the returned times. By default the organization's.")],
                input: .bytes, handler: preview))
    }

    @Sendable private static func preview(_ call: Call, _ user: Principal) async throws -> HolidayFile {
        let name = try await call.services.timeZoneName(preferring: call.query["timeZone"])
        guard TimeZone.isName(name), let zone = TimeZone(identifier: name) else {
            throw Problem.malformed("The query parameter 'timeZone' must be a time zone such as Europe/Zurich.")
        }
        let bytes = try await call.bytes(limit: HolidayFile.byteLimit)
        return try await HolidayReading(zone: zone, now: call.services.now).read(bytes)
    }
}

import AppCore
import Foundation
import NIOPosix
import Synchronization

/// Finds a request's place in a trusted proxy's headers or the operator's file. It stores no address.
final class PlaceFinder: Sendable {
    private struct State {
        /// The last version of the file that could be read.
        var database: PlaceDatabase?
        /// Identifies that version.
        var stamp: String?
        var failure: String?
    }

    private static let reloadInterval = Duration.seconds(10)
    /// Networks change hands, so an older file is worth a notice.
    private static let freshPeriod: TimeInterval = 90 * 86_400

    private let services: Services
    private let settings: Settings.Geolocation
    private let state = Mutex(State())

    /// Reads the file at once, so that the first visits have a place. Returns nil if no source is configured.
    init?(_ services: Services) {
        guard let settings = services.settings.geolocation else { return nil }
        self.services = services
        self.settings = settings
        reload()
    }

    func place(of call: Call) -> Place? {
        Place(
            country: settings.countryHeader.flatMap(call.proxyHeader),
            region: settings.regionHeader.flatMap(call.proxyHeader))
            ?? state.withLock { $0.database }?.place(of: call.clientAddress)
    }

    /// Takes over each new version of the file.
    @Sendable func run() async {
        await services.scheduler.loop("places", every: Self.reloadInterval, waitsFirst: true).run {
            try await NIOThreadPool.singleton.runIfActive { self.reload() }
        }
    }

    var healthCheck: HealthCheck {
        HealthCheck(
            "geolocation", "Database of places", group: .storage, scope: .instance,
            advice: "Put a current .mmdb file at geolocation.database, readable for the user of tandem-apps."
        ) { [self] in
            guard let path = settings.database else { return [] }
            let current = state.withLock { $0 }
            guard let database = current.database, current.failure == nil else {
                let effect = current.database == nil ? "It gives no places." : "Its last readable version is in use."
                return [HealthReading(.warning, "\(path) cannot be read. \(current.failure ?? "") \(effect)")]
            }
            guard !database.lacksRegionCodes || settings.regionHeader != nil else {
                return [
                    HealthReading(.notice, "It has the names of regions but not their codes, so no region is known.")
                ]
            }
            let age = services.now.timeIntervalSince(database.builtAt)
            let text = "It was built \(HealthReading.span(age)) ago.\(database.hasIPv6 ? "" : " It lacks IPv6.")"
            return [HealthReading(age < Self.freshPeriod && database.hasIPv6 ? .ok : .notice, text)]
        }
    }

    private func reload() {
        guard let path = settings.database else { return }
        var file = stat()
        let stamp = stat(path, &file) == 0 ? "\(file.st_ino) \(file.st_size) \(file.st_ctim)" : nil
        guard stamp == nil || state.withLock({ $0.stamp != stamp || $0.failure != nil }) else { return }
        do {
            let database = try PlaceDatabase(path: path)
            state.withLock { $0 = State(database: database, stamp: stamp) }
        } catch {
            let reason = (error as? PlaceDatabase.Failure)?.description ?? error.localizedDescription
            state.withLock { $0.failure = reason }
        }
    }
}

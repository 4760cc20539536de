import Database
import Foundation
import TandemSDK

/// Copies the ``Revocations`` to the cluster.
struct RevocationSender: Sendable {
    static let signal = Signal("noted", on: "revocations")
    /// Covers a crash between a commit and its copy.
    private static let interval = Duration.seconds(5)
    /// A decision holds even if the cluster is down, so its request waits only this long for the copy.
    private static let requestLimit = Duration.seconds(2)

    let services: Services

    /// Copies the decisions of a request before it is acknowledged. ``run()`` repeats what fails.
    func sendForRequest(begunAt time: Date) async {
        _ = try? await withTimeLimit(Self.requestLimit) { try await send(since: time) }
    }

    /// Copies all other decisions, on one instance, until the task is cancelled.
    @Sendable func run() async {
        let loop = services.scheduler.loop("revocations", every: Self.interval, waitsFirst: true)
        await loop.woken(by: Self.signal.topic, on: services.hub).run {
            do {
                if try await services.database.holdsLock(Self.signal.topic) { try await send(since: .distantPast) }
            } catch DatabaseError.unavailable {}
        }
    }

    private func send(since time: Date) async throws {
        let revocations = Revocations(services)
        while true {
            let batch = try await revocations.unsent(since: time)
            guard !batch.rows.isEmpty else { return }
            try await services.revocationClient.recordRevocations(sealed: batch.sealed)
            guard try await revocations.markSent(batch) > 0 else { return }
        }
    }
}

extension Services {
    var revocationClient: TandemClient { cluster.client(forChannel: "revocations") }
}

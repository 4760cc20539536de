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
        let (wakeUps, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let subscription = services.hub.subscribe(to: Self.signal.topic) { _ in wake.yield() }
        defer { withExtendedLifetime(subscription) {} }
        async let _: Void = {
            while (try? await Task.sleep(for: Self.interval)) != nil { wake.yield() }
        }()
        for await _ in wakeUps where !Task.isCancelled {
            do {
                if try await services.database.holdsLock(Self.signal.topic) { try await send(since: .distantPast) }
            } catch DatabaseError.unavailable {
                continue
            } catch {
                if !Task.isCancelled {
                    services.failures.report("revocations cannot be stored in the cluster yet", error)
                }
            }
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

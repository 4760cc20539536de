import AppCore
import Database
import Foundation

/// Runs one ``Bind`` for each login while this instance holds an advisory lock, and stands by otherwise.
///
/// Carriers limit a login's binds and rate, and one connection keeps a customer's messages in order.
actor BindSupervisor {
    private static let interval = Duration.seconds(2)
    private static let sweepInterval: TimeInterval = 60

    private let store: ConfigurationStore<SMPPNumber>
    private let services: Services
    private var running: [String: (bind: Bind, task: Task<Void, Never>)] = [:]
    private var nextSweep = Date.distantPast

    init(_ store: ConfigurationStore<SMPPNumber>, _ services: Services) {
        self.store = store
        self.services = services
    }

    func run() async {
        let loop = services.scheduler.loop("SMPP binds", every: Self.interval)
        await loop.woken(by: ConfigurationStore<SMPPNumber>.topic, on: services.hub).run {
            do {
                let all = try await store.readableDocuments(in: services.database).filter { !$0.document.paused }
                if all.isEmpty { loop.setNextInterval(Loop.restInterval) }
                try await reconcile(all)
                try await sweep()
            } catch {
                if !running.isEmpty { services.failures.report("the SMPP connections are closed", error) }
                await stop(except: [])
            }
        }
        await stop(except: [])
    }

    private func reconcile(_ all: [(id: String, document: SMPPNumber)]) async throws {
        guard !all.isEmpty, try await holdsLock() else { return await stop(except: []) }
        let groups = try Dictionary(grouping: all) { try $0.document.bindID(services) }
        await stop(except: Set(groups.keys))
        for (id, numbers) in groups {
            if let bind = running[id]?.bind {
                await bind.update(numbers)
            } else {
                let bind = try Bind(numbers, store, services)
                running[id] = (bind, Task { await bind.run() })
            }
        }
    }

    /// The fence fails on a former primary, which closes the binds.
    private func holdsLock() async throws -> Bool {
        guard try await services.database.holdsLock("smpp binds") else { return false }
        try await services.database.fence()
        return true
    }

    private func stop(except wanted: Set<String>) async {
        let tasks = Set(running.keys).subtracting(wanted).compactMap { running.removeValue(forKey: $0)?.task }
        for task in tasks { task.cancel() }
        for task in tasks { await task.value }
    }

    private func sweep() async throws {
        guard services.now >= nextSweep else { return }
        nextSweep = services.now + Self.sweepInterval
        try await RequestRelay.sweep(services)
        try await DeliveryLog.sweep(services)
    }
}

import AppCore
import Asterisk
import Foundation
import Payments
import PhoneSetup

/// The work that repeats.
extension Exchange {
    enum PeriodicTask: CaseIterable {
        case configuration, recordings, pieces, browsers, health, passwords, heartbeat, relay
        /// Runs only on request.
        case callbacks

        static func loops(on scheduler: Scheduler) -> [PeriodicTask: Loop] {
            allCases.reduce(into: [:]) { $0[$1] = scheduler.loop("phone \($1)", every: $1.interval, waitsFirst: true) }
        }

        private var interval: Duration {
            [.browsers, .passwords, .heartbeat, .relay].contains(self) ? .seconds(2) : .seconds(10)
        }
    }

    /// With more changed users, one signal refreshes all phones.
    private static let singleRefreshLimit = 1_000

    func request(_ task: PeriodicTask) { taskLoops[task]?.hurry() }

    func repeating(_ task: PeriodicTask, in loop: Loop) async {
        let subscriptions = task == .configuration ? plans.subscribe { self.request(.configuration) } : []
        defer { withExtendedLifetime(subscriptions) {} }
        var unfinishedPayments: Date? = task == .health ? services.now : nil
        var round = 0
        var announced: DialPlan?
        while await loop.next() {
            let isRequested = loop.isHurried
            round += 1
            do {
                switch task {
                case .configuration:
                    if !isRequested, round % 3 == 0 { await plans.invalidateIfOutdated() }
                    // An instance can stop between a change and its signal.
                    if !isRequested, round % 30 == 0 { plans.invalidate() }
                    if isRequested || announced == nil { announced = try await refreshPhones(changedSince: announced) }
                    if isConnected {
                        try await configureAsterisk(isForced: false)
                    } else {
                        try await configureProxy(with: plans.current())
                    }
                    speaker.deleteUnusedSounds()
                    // Asterisk resolves the names of carriers only when it loads them.
                    if isConnected, proxies == nil, !isRequested, round % 6 == 0,
                        plans.latest.trunks.values.contains(where: \.isKnownByName)
                    {
                        try await ari.send("PUT", "asterisk/modules/res_pjsip_endpoint_identifier_ip.so")
                    }
                case .recordings:
                    defer { countWaitingFiles() }
                    countWaitingFiles()
                    if isConnected { try await recordings.storeFinished() }
                    try await CallDetails.storeSubmitted(from: folder, services)
                case .pieces: try await storeGrowingRecordings()
                case .relay: await checkRelay()
                case .heartbeat: try noteAsteriskIsAlive()
                case .browsers:
                    for channel in try await browsers.silent() { await drop(browser: channel) }
                    await drainBrowsers()
                case .passwords:
                    if isConnected {
                        try await passwords.update(through: ari, or: proxies, plan: plans.latest, now: services.now)
                    }
                case .callbacks: if isRequested { try await dialMissedCallbacks() }
                case .health:
                    limits.expire()
                    try await raiseAlerts()
                    if let start = unfinishedPayments {
                        try await PaymentStore(services).closeInterrupted(before: start, on: machines.address?.name)
                    }
                    unfinishedPayments = nil
                    try await closePaymentsOfLostMachines()
                    if machines.status.isLeader {
                        try await CallbackClaims(services: services, machines: machines).expire()
                    }
                }
            } catch {
                report("the phone system's task \"\(task)\" has failed, and is repeated", error)
            }
        }
    }

    func countWaitingFiles() {
        guard machines.address != nil else { return }
        let count = machines.status.isDraining ? folder.names(in: .recordings).count : 0
        machines.update { $0.status.waitingFiles = count }
    }

    /// Refreshes the phones of users who have another desk phone or number, and returns the present plan.
    private func refreshPhones(changedSince old: DialPlan?) async throws -> DialPlan {
        let plan = try await plans.current()
        let users = plan.usersWithOtherPhones(than: old ?? DialPlan())
        if users.count > Self.singleRefreshLimit {
            services.hub.publish(TabAudience.everybody.signal(.phone))
        } else {
            for user in users { refreshPhone(of: user) }
        }
        return plan
    }

    /// Writes the trunks, phones and music, and makes Asterisk read what has changed.
    func configureAsterisk(isForced: Bool) async throws {
        let plan = try await plans.current()
        let version = try await configureProxy(with: plan)
        let (isWithdrawing, logins) = withdrawnLogins.withLock { ($0.follow(plan, now: .now), $0.configuration) }
        if isWithdrawing, let version { try await proxies?.waitUntilRegisteringProxyHas(version) }
        let routes = proxies?.routes
        let used = Set(plan.queues.values.compactMap(\.music))
        var music = ""
        for prompt in plan.prompts.sorted(by: { $0.id < $1.id }) where used.contains(prompt.id) {
            guard let sound = try? await speaker.sound(of: prompt) else { continue }
            music += AsteriskFolder.musicClass(prompt.file, sound: sound)
        }
        for (include, text) in [
            (AsteriskFolder.Include.music, music),
            (.endpoints, folder.certificateStamp + SIPEndpoints.configuration(of: plan, through: routes) + logins),
        ]
        where try folder.update(include, to: text) || isForced {
            do {
                try await ari.send("PUT", "asterisk/modules/\(include.rawValue).so")
                if include == .endpoints {
                    try await ari.send("PUT", "asterisk/modules/res_pjsip_outbound_registration.so")
                }
            } catch {
                // The next round then finds a difference.
                _ = try folder.update(include, to: text + "\n")
                throw error
            }
        }
        let trunks = plan.trunks.filter(\.value.enabled).flatMap { id, trunk in trunk.endpoints(id) }
        let accounts = plan.trunks.values.filter(\.enabled).compactMap(\.registeredAddress)
        registrations.withLock { $0.keep(routes == nil || routes?.registrations != nil ? accounts : []) }
        machines.update { $0.status.configuration = version }
        loadedEndpoints.withLock { $0 = Set(trunks).union(plan.phones.keys) }
    }

    /// Returns the class of a queue's music.
    func music(of queue: String?) -> String {
        let plan = plans.latest
        let id = queue.flatMap { plan.queues[$0]?.music }
        return plan.prompts.first { $0.id == id }?.file ?? AsteriskFolder.defaultMusic
    }
}

import Alerts
import AppCore
import Asterisk
import Foundation
import Payments
import PhoneSetup

/// The state of the phone system.
struct TelephonyHealth: APIModel {
    struct TelephonyProgram: APIModel {
        let isUp: Bool
        var version: String?
        var problem: String?
    }

    struct TelephonyPeer: APIModel {
        enum State: String, Choice {
            case online, offline, unknown
        }

        static let rules = [
            "state": FieldRule(
                note: "Unknown until Asterisk has loaded it, and for a trunk without health checks or registration."),
            "problem": FieldRule(note: "Why a trunk's registration has failed."),
        ]
        let id: String
        let name: String
        var state: State
        let isLoaded: Bool
        var channels: Int
        var maximumChannels: Int?
        var problem: String?
    }

    static let rules = ["isConfigured": FieldRule(note: "Whether an instance has voice in its configuration.")]

    var isConfigured = true
    var asterisk: TelephonyProgram?
    var rtpengine: TelephonyProgram?
    var calls = 0
    var browsers = 0
    var trunks: [TelephonyPeer] = []
    var phones: [TelephonyPeer] = []
}

/// The work that repeats.
extension Exchange {
    enum PeriodicTask: CaseIterable {
        case configuration, recordings, browsers, health, passwords
        /// Runs only on request.
        case callbacks

        fileprivate var interval: Duration { [.browsers, .passwords].contains(self) ? .seconds(2) : .seconds(10) }
    }

    /// With more changed users, one signal refreshes all phones.
    private static let singleRefreshLimit = 1_000

    func request(_ task: PeriodicTask) {
        dueTasks.withLock { _ = $0.insert(task) }
        taskChanges.notify()
    }

    func repeating(_ task: PeriodicTask) async {
        let subscriptions = task == .configuration ? plans.subscribe { self.request(.configuration) } : []
        defer { withExtendedLifetime(subscriptions) {} }
        var unfinishedPayments: Date? = task == .health ? services.now : nil
        var round = 0
        var announced: DialPlan?
        while let isRequested = try? await taskChanges.wait(
            upTo: task.interval, until: { dueTasks.withLock { $0.remove(task) != nil } })
        {
            round += 1
            do {
                switch task {
                case .configuration:
                    if !isRequested, round % 3 == 0 { await plans.invalidateIfOutdated() }
                    // An instance can stop between a change and its signal.
                    if !isRequested, round % 30 == 0 { plans.invalidate() }
                    if isRequested || announced == nil { announced = try await refreshPhones(changedSince: announced) }
                    if isConnected { try await configureAsterisk(isForced: false) }
                    speaker.deleteUnusedSounds()
                    // Asterisk resolves the names of carriers only when it loads them.
                    if isConnected, !isRequested, round % 6 == 0,
                        plans.latest.trunks.values.contains(where: \.isKnownByName)
                    {
                        try await ari.send("PUT", "asterisk/modules/res_pjsip_endpoint_identifier_ip.so")
                    }
                case .recordings:
                    if isConnected { try await recordings.storeFinished() }
                    try await CallDetails.storeSubmitted(from: folder, services)
                case .browsers: for channel in try await browsers.silent() { await drop(browser: channel) }
                case .passwords:
                    if isConnected { try await passwords.update(through: ari, plan: plans.latest, now: services.now) }
                case .callbacks: if isRequested { try await dialMissedCallbacks() }
                case .health:
                    try await raiseAlerts()
                    if let start = unfinishedPayments {
                        try await PaymentStore(services).closeInterrupted(before: start)
                    }
                    unfinishedPayments = nil
                }
            } catch {
                report("the phone system's task \"\(task)\" has failed, and is repeated", error)
            }
        }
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
        let used = Set(plan.queues.values.compactMap(\.music))
        var music = ""
        for prompt in plan.prompts.sorted(by: { $0.id < $1.id }) where used.contains(prompt.id) {
            guard let sound = try? await speaker.sound(of: prompt) else { continue }
            music += AsteriskFolder.musicClass(prompt.file, sound: sound)
        }
        for (include, text) in [
            (AsteriskFolder.Include.music, music),
            (.endpoints, folder.certificateStamp + SIPEndpoints.configuration(of: plan)),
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
        registrations.withLock { $0.keep(plan.trunks.values.filter(\.enabled).compactMap(\.registeredAddress)) }
        loadedEndpoints.withLock { $0 = Set(trunks).union(plan.phones.keys) }
    }

    /// Returns the class of a queue's music.
    func music(of queue: String?) -> String {
        let plan = plans.latest
        let id = queue.flatMap { plan.queues[$0]?.music }
        return plan.prompts.first { $0.id == id }?.file ?? AsteriskFolder.defaultMusic
    }

    func health() async throws -> TelephonyHealth {
        let plan = try await plans.current()
        let (version, problem) = link.withLock { $0 }
        let listed = version == nil ? [] : (try? await ari.endpoints()) ?? []
        let endpoints = Dictionary(listed.map { ($0.name, $0) }) { first, _ in first }
        let loaded = loadedEndpoints.withLock { $0 }
        func peer(
            _ id: String, _ name: String, endpoint: String, isChecked: Bool = true
        ) -> TelephonyHealth.TelephonyPeer {
            let found = endpoints[endpoint]
            let state = isChecked ? found?.state.flatMap(TelephonyHealth.TelephonyPeer.State.init) : nil
            return .init(
                id: id, name: name, state: state ?? .unknown, isLoaded: found != nil && loaded.contains(endpoint),
                channels: found?.channels.count ?? 0)
        }
        var health = TelephonyHealth(asterisk: .init(isUp: version != nil, version: version, problem: problem))
        do {
            try await browsers.relay.ping()
            health.rtpengine = .init(isUp: true)
        } catch {
            health.rtpengine = .init(isUp: false, problem: "rtpengine does not respond: \(error)")
        }
        health.calls = sessions.count
        health.browsers = browsers.count
        health.trunks = plan.trunks.filter(\.value.enabled).sorted { $0.key < $1.key }.map { id, trunk in
            var state = peer(id, trunk.name, endpoint: trunk.outgoingEndpoint(id), isChecked: trunk.checksHealth)
            state.channels = trunk.endpoints(id).reduce(0) { $0 + (endpoints[$1]?.channels.count ?? 0) }
            if version != nil, let outcome = registration(of: trunk) {
                state.problem = outcome.problem
                if outcome != .accepted || !trunk.checksHealth {
                    state.state = outcome == .accepted ? .online : .offline
                }
            }
            state.maximumChannels = trunk.maximumChannels
            return state
        }
        health.phones = plan.phones.sorted { $0.key < $1.key }.map { peer($0.key, $0.value.name, endpoint: $0.key) }
        return health
    }

    var metrics: [MetricFamily] {
        let values = [
            ("asterisk_up", "Whether Asterisk is connected.", isConnected ? 1 : 0),
            ("calls", "Phone calls in progress.", sessions.count),
            ("browser_phones", "Connected browser phones.", browsers.count),
        ]
        return values.map { name, help, value in
            var family = MetricFamily("tandem_apps_\(name)", help)
            family.add(value, [:])
            return family
        }
    }

    private func raiseAlerts() async throws {
        func alert(_ key: String, _ title: String, _ detail: String) -> Alert {
            Alert(
                key: "voice/\(key)", severity: .critical, title: title, detail: detail, link: "/admin/telephony",
                audience: .permission(.readTelephony, division: nil))
        }
        let health = try await health()
        var alerts = [("Asterisk", health.asterisk), ("rtpengine", health.rtpengine)].compactMap { name, program in
            program?.problem.map { alert(name, "\(name) is down", $0) }
        }
        if let missing = Speaker.missingProgram {
            alerts.append(
                alert("prompts", "Calls cannot speak their prompts", "The program \(missing) is not installed."))
        }
        // A new trunk is offline until its first check has been answered.
        let offline = Set(health.trunks.filter { $0.state == .offline }.map(\.id))
        let lasting = offlineTrunks.withLock { earlier in
            defer { earlier = offline }
            return earlier.intersection(offline)
        }
        alerts += health.trunks.filter { lasting.contains($0.id) || $0.problem != nil }.map {
            alert(
                "trunks/\($0.id)", "The trunk \($0.name) is down",
                $0.problem ?? "Its peer does not respond to SIP OPTIONS.")
        }
        alerts += guards.alerts(in: plans.latest, now: services.now) + (await passwords.alerts(in: plans.latest))
        if let unreadable = try await SetAsideFiles(folder: folder, services: services).sweep() {
            alerts.append(unreadable)
        }
        try await AlertInbox(services).reconcile(alerts, under: "voice/", in: services.database)
    }
}

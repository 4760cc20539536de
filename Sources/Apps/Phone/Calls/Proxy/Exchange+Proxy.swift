import Alerts
import AppCore
import Asterisk
import Foundation
import PhoneSetup

extension TelephonyHealth {
    /// The Kamailio of a voice machine.
    struct TelephonyProxy: APIModel {
        static let rules = ["holdsAddress": FieldRule(note: "Only with a floating address.")]

        let id: String
        let isUp: Bool
        let holdsAddress: Bool?
    }
}

/// The work for the SIP proxies.
extension Exchange {
    private static let proxyInterval = Duration.seconds(1)
    /// Less than the two seconds after which the proxy tries the next machine.
    private static let offerLifetime: TimeInterval = 1.5

    /// Keeps the proxy and Asterisk in step with the voice machines, until the task is cancelled.
    func followProxies() async {
        guard let proxies else { return }
        async let _: Void = proxies.watch(on: services.scheduler)
        var entries: ProxyFolder.Entries?
        var routes = proxies.routes
        repeat {
            entries = proxies.machineEntries
            if routes != proxies.routes {
                routes = proxies.routes
                request(.configuration)
            }
            let outcomes = routes.registrations == nil ? nil : registrations.withLock { $0.outcomes(now: Date()) }
            machines.update { $0.status.registrations = outcomes }
            do {
                if let entries { try proxies.write(machines: entries) }
                if isConnected, let all = proxies.all {
                    try await SecurityLog(folder).admit(only: all.map(\.host), through: ari)
                }
            } catch {
                report("the list of voice machines has not reached the SIP proxy or Asterisk, which is repeated", error)
            }
        } while (try? await machines.statusChanges.wait(
            upTo: Self.proxyInterval, until: { entries != proxies.machineEntries || routes != proxies.routes })) != nil
    }

    /// Gives the proxy the trunks and phones, and returns their version; nil without a proxy.
    @discardableResult
    func configureProxy(with plan: DialPlan) async throws -> String? {
        guard let proxies else { return nil }
        let known = ProxyPlan(plan, key: proxies.key)
        try await proxies.load(known)
        return known.version
    }

    /// Whether the other machines have the same trunks and phones as this one. A proxy can choose any of them.
    var isConfiguredEverywhere: Bool {
        let own = machines.status.configuration
        return machines.livePeers.allSatisfy { $0.status?.isConnected != true || $0.status?.configuration == own }
    }

    /// Returns whether the proxy may have given the call to another machine, because this Asterisk was too slow.
    /// - Parameter offeredAt: seconds since 1970. The last machine that the proxy tries gets none.
    static func isLate(_ channel: ARIChannel, offeredAt: String?) -> Bool {
        guard let offered = offeredAt.flatMap(TimeInterval.init), let created = channel.createdAt else { return false }
        return created.timeIntervalSince1970 > offered + offerLifetime
    }

    /// Returns the machine on which a user's desk phone has a call, preferring this one; nil without a proxy.
    ///
    /// Only that machine takes the phone's next call, because an attended transfer joins two calls of one Asterisk.
    func machine(withDeskCallOf user: String) -> String? {
        guard proxies != nil else { return nil }
        func isOnDesk(_ call: CallCopy?) -> Bool {
            call?.stored.state.parties.values.contains {
                $0.user == user && $0.isUp && $0.channel.map(Browsers.isBrowser) == false
            } == true
        }
        let here = sessions(ofUser: user).map(\.id)
        if machines.own.withLock({ state in here.contains { isOnDesk(state.calls[$0]) } }) { return machines.name }
        let live = machines.livePeers.filter { $0.status?.isConnected == true && !$0.isLost }.map(\.address.name)
        return machines.others.withLock { $0.calls(ofUser: user) }
            .first { live.contains($0.machine) && isOnDesk($0.copy) }?.machine
    }

    /// A machine that is down has its own alert.
    func proxyAlerts(_ health: TelephonyHealth) -> [Alert] {
        guard let failures = proxies?.failures else { return [] }
        let running = (health.machines ?? []).filter { $0.state != .down }.map(\.id)
        var alerts = failures.machines.filter(running.contains).map {
            Self.alert(
                "proxies/\($0)/", "The SIP proxy on \($0) is down",
                "Kamailio does not respond, so carriers and desk phones can reach only the other proxies.")
        }
        if failures.isAddressLost {
            alerts.append(
                Self.alert(
                    "proxy-address", "No SIP proxy has the floating address",
                    "Carriers and desk phones cannot reach the centre. Check keepalived and Kamailio."))
        }
        return alerts
    }
}

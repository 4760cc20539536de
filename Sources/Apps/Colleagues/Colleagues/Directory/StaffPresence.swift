import AppCore
import Foundation
import PhoneSystems
import TandemSDK
import PhoneSetup
import Calls

/// Combines what the phones, the cluster and the users themselves report.
struct StaffPresence: Sendable {

    private struct Live: Sendable {
        let phones: PhoneActivity
        let agents: [String: AgentActivity]
    }

    /// A user is online for this long after the web app's last report.
    private static let onlineSeconds: TimeInterval = 150

    private let services: Services
    private let live = ExpiringCache<Bool, Live>(lifetime: 2, capacity: 4)
    private let reads = SharedWork<Bool, Live>()

    init(_ services: Services) { self.services = services }

    func read(
        _ users: [String], _ plan: DialPlan
    ) async throws -> [String: (presence: ColleaguePresence, note: String?)] {
        guard !users.isEmpty else { return [:] }
        let live = try await live.value(for: true, now: services.now) {
            try await reads.value(for: true) {
                async let agents = try? services.activity.agents()
                return await Live(phones: Calls.activity(services), agents: agents?.agents ?? [:])
            }
        }
        let reports = try await StaffStatusStore(services: services).reports(of: users)
        var result: [String: (presence: ColleaguePresence, note: String?)] = [:]
        for user in users {
            let report = reports[user]
            let isOnline =
                live.phones.reachable.contains(user)
                || report?.seenAt ?? .distantPast > services.now - Self.onlineSeconds
            let chosen = report?.status ?? .available
            let presence: ColleaguePresence =
                switch live.agents[user]?.presence ?? .offline {
                case _ where live.phones.onCall.contains(user): .onCall
                case _ where plan.handling(of: user).doNotDisturb: .doNotDisturb
                case .offline: isOnline ? chosen : .offline
                case .available: .available
                case .busy: .busy
                case .meeting, .training: .inMeeting
                default: .away
                }
            result[user] = (presence, report?.note)
        }
        return result
    }
}

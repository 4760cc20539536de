import Accounts
import AppCore
import Flows
import Foundation
import Synchronization
import TandemSDK

/// Keeps the ``DialPlan`` current. While PostgreSQL is down, calls use the last one.
package final class DialPlans: Sendable {
    private struct DialTest: APIModel {
        static let rules = ["number": FieldRule(.text(1...64)), "division": FieldRule(.identifier)]
        let number: String
        let division: String?
    }

    private struct DialTestResult: APIModel {
        enum Kind: String, Choice {
            case routed, user, group, outside, refused
        }

        let kind: Kind
        var number: String?
        var user: String?
        var plan: String?
        var trunks: [String]?
        var reason: String?
    }

    private struct State {
        var plan: DialPlan?
        var changes = 0
        /// The number of changes that the plan includes.
        var loaded = -1
        var hasFailed = false
    }

    private static let topics = [
        ConfigurationStore<Trunk>.topic, ConfigurationStore<DeskPhone>.topic, ConfigurationStore<AssignedNumber>.topic,
        ConfigurationStore<NumberPlan>.topic, ConfigurationStore<OutboundRoute>.topic,
        ConfigurationStore<VoiceQueue>.topic, ConfigurationStore<VoicePrompt>.topic,
        ConfigurationStore<RingGroup>.topic, ConfigurationStore<Attendant>.topic,
        ConfigurationStore<StaffProfile>.topic, StaffMember.topic, ConfigurationStore<CallLimit>.topic,
        ConfigurationStore<EmergencyLocation>.topic, ConfigurationStore<RelayServer>.topic,
        ConfigurationStore<QueueFlows>.topic, ConfigurationStore<FragmentSet>.topic,
    ]

    private let services: Services
    private let state = Mutex(State())
    private let loads = SharedWork<Int, DialPlan>()

    package init(_ services: Services) { self.services = services }

    /// Follows changes for as long as the result is retained.
    package func subscribe(_ didChange: @escaping @Sendable () -> Void) -> [Hub.Subscription] {
        Self.topics.map { topic in
            services.hub.subscribe(to: topic) { [self] _ in
                invalidate()
                didChange()
            }
        }
    }

    package func invalidate() { state.withLock { $0.changes += 1 } }

    /// Invalidates the plan after a failed load or a change of the organization's country, which send no signal.
    package func invalidateIfOutdated() async {
        let organization = try? await services.cluster.client(forChannel: PhoneSetup.name).organization()
        let hasFailed = state.withLock { exchange(&$0.hasFailed, with: false) }
        if hasFailed || organization != nil && organization?.country != latest.country { invalidate() }
    }

    /// The plan that was loaded last.
    package var latest: DialPlan { state.withLock { $0.plan } ?? DialPlan() }

    package func current() async throws -> DialPlan {
        let known = state.withLock { $0 }
        if let plan = known.plan, known.loaded == known.changes { return plan }
        var plan = known.plan
        do {
            plan = try await loads.value(for: known.changes) { [services] in
                try await Self.load(services, country: known.plan?.country)
            }
        } catch {
            guard plan != nil else { throw error }
            state.withLock { $0.hasFailed = true }
        }
        state.withLock {
            if known.changes > $0.loaded {
                $0.plan = plan
                $0.loaded = known.changes
            }
        }
        return latest
    }

    static func testRoute(_ services: Services) -> Route {
        Route(.post, "/telephony/dial-test", "Show where a dialled number leads", access: .permission(.readTelephony)) {
            (_, _, test: DialTest) -> DialTestResult in
            let plan = try await load(services, country: nil)
            if let call = plan.emergencyCall(to: test.number, by: "", in: test.division.map { [$0] }, now: services.now)
            {
                let name = plan.locations[call.emergency?.location ?? ""]?.name
                let reason = name.map { "This is an emergency number of \($0)." } ?? "This is an emergency number."
                return DialTestResult(kind: .outside, number: call.number, trunks: call.trunks, reason: reason)
            }
            return switch plan.destination(of: test.number, from: [test.division ?? "*"]) {
            case .routed(let own): DialTestResult(kind: .routed, number: own.number)
            case .user(let user, let number): DialTestResult(kind: .user, number: number, user: user)
            case .group(_, let number): DialTestResult(kind: .group, number: number)
            case .outside(let number, let plan, let trunks):
                DialTestResult(kind: .outside, number: number, plan: plan, trunks: trunks)
            case .refused(let reason): DialTestResult(kind: .refused, reason: reason)
            }
        }
    }

    /// - Parameter country: is kept if the cluster does not respond.
    private static func load(_ services: Services, country: String?) async throws -> DialPlan {
        func all<Kind: ConfigurationKind>(
            areIndependent: Bool = false, by key: (String, Kind) -> String = { id, _ in id }
        ) async throws -> [String: Kind] {
            let store = ConfigurationStore<Kind>(services)
            let database = services.database
            let documents =
                try await areIndependent ? store.readableDocuments(in: database) : store.documents(in: database)
            return Dictionary(documents.map { (key($0.id, $0.document), $0.document) }) { first, _ in first }
        }
        var plan = DialPlan()
        plan.trunks = try await all()
        plan.phones = try await all(areIndependent: true)
        plan.plans = try await all()
        plan.routes = try await all()
        plan.numbers = try await all(areIndependent: true) { $1.number }
        plan.queues = try await all { $1.queue }
        plan.flows = try await all(areIndependent: true) { $1.queue }
        plan.groups = try await all(areIndependent: true)
        plan.attendants = try await all(areIndependent: true)
        plan.profiles = try await all { $1.user }
        plan.locations = try await all(areIndependent: true)
        plan.relays = try await all(areIndependent: true)
        plan.limits = try await all()
        plan.staff = try await StaffMember.read(in: services.database)
        plan.prompts = try await PromptAudio(services).recorded(among: all())
        plan.fragmentSets = try await FragmentStore(database: services.database).recorded(
            among: all(areIndependent: true))
        let organization = try? await services.cluster.client(forChannel: PhoneSetup.name).organization()
        plan.country = organization == nil ? country : organization?.country
        return plan
    }
}

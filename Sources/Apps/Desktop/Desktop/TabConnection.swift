import AppCore
import Foundation
import JSONDocuments
import TandemSDK

/// The one event connection of a browser tab. `docs/integrator/applications-api.md` has its protocol.
///
/// For an agent it holds the agent's stream at the cluster, which is the agent's session. Events of conversations come
/// from the instance's shared stream, for those that the tab watches and the user may read.
struct TabConnection {
    private struct Watch {
        let subscription: ConversationWatch
        let checkedAt: Date
    }

    /// The user's access to a watched conversation is checked again after this long.
    private static let recheck: TimeInterval = 300
    /// The pause before asking again for an agent that the cluster does not know yet.
    private static let refusalPause = Duration.seconds(5)

    private let services: Services
    private let socket: WebSocket
    private let user: Principal
    private let agent: StatePush
    private let workbins: WorkbinWatchers
    private var isPushing = false
    /// Retains the sources of the agent's pushes, once the tab has asked for them.
    private var agentSubscriptions: [any Sendable] = []
    /// The conversations that the tab asked for.
    private var wanted: Set<String> = []
    private var watches: [String: Watch] = [:]
    private var followed: [String: FollowedConversation] = [:]
    private var typing = RateLimit(count: 10, seconds: 10)

    private init(_ services: Services, _ socket: WebSocket, _ user: Principal, _ workbins: WorkbinWatchers) {
        self.workbins = workbins
        self.services = services
        self.socket = socket
        self.user = user
        agent = .agent(user, socket, services)
    }

    static func serve(_ call: Call, _ socket: WebSocket, _ workbins: WorkbinWatchers) async throws {
        let services = call.services
        var messages = socket.messages.makeAsyncIterator()
        var token: String?
        let user: Principal
        // A browser cannot set a header on a WebSocket, and a token in the URL would reach the logs of proxies.
        if call.request.uri.query == "credentials=token" {
            token = await messages.next()?["token"]?.text
            user = try await services.principal(ofBearer: token ?? "")
        } else {
            // Browsers send cookies with a WebSocket from any site.
            if call.bearerToken == nil { try call.requireOwnOrigin() }
            user = try await call.principal()
        }
        let hints = [TabAudience.topic, TabAudience.topic(of: user.id)].map { topic in
            services.hub.subscribe(to: topic) { update in
                if case .reset = update, topic == TabAudience.topic { return socket.send(hint: TabHint.reset) }
                guard case .signal(let signal) = update, TabAudience(of: signal).includes(user) else { return }
                socket.send(["type": .text(signal.name)])
            }
        }
        let outages = services.hub.subscribe(to: Hub.databaseTopic) { update in
            guard case .signal = update else { return }
            socket.send(hint: services.hasDatabase ? TabHint.recovered : .degraded)
        }
        defer { withExtendedLifetime((hints, outages)) {} }
        if !services.hasDatabase { socket.send(hint: TabHint.degraded) }
        var tab = TabConnection(services, socket, user, workbins)
        let agent = tab.agent
        async let _: Void = followAgent(user, agent, services, socket)
        // Closing makes the tab reconnect with its new rights.
        let close: @Sendable ((any Error)?) -> Void = { error in
            if let error { socket.close(for: error) } else { socket.close(code: 1_000, reason: "") }
        }
        var watching = CredentialWatch(call, of: user, token: token).start(close)
        defer { watching.cancel() }
        while let message = await messages.next() {
            switch message["type"]?.text {
            case "watch": try await tab.watch(message["conversations"]?.list?.compactMap(\.text) ?? [])
            case "follow": try tab.follow(message["conversations"]?.list?.compactMap(\.text) ?? [])
            case "typing": tab.signalTyping(in: message["conversation"]?.text ?? "")
            case "push":
                tab.isPushing = true
                socket.send(["type": "pushing"])
            case "refresh": tab.refresh(try StatePush.Refresh(message))
            case "read": try tab.markRead(message)
            case "pong": await tab.checkAccess(announcing: false)
            case "token":
                token = message["token"]?.text
                guard try await services.principal(ofBearer: token ?? "") == user else { return }
                watching.cancel()
                watching = CredentialWatch(call, of: user, token: token).start(close)
            default: break
            }
        }
    }

    private static func followAgent(
        _ user: Principal, _ agent: StatePush, _ services: Services, _ socket: WebSocket
    ) async {
        guard user.isDesktopAgent else { return socket.send(hint: TabHint.ready) }
        var announced: TabHint?
        var hasOpened = false
        func announce(_ state: TabHint) {
            if announced != state { socket.send(hint: state) }
            announced = state
        }
        repeat {
            do {
                try await services.cluster.client(for: user).follow(
                    ["agent:\(user.id)"], renewEvery: ClusterGateway.streamRenewal
                ) {
                    switch $0 {
                    case .event(let event):
                        socket.send(event)
                        agent.didChange()
                    case .reset: socket.send(hint: TabHint.reset)
                    case .unavailable: announce(.offline)
                    case .opened:
                        // The end of an offer is not retained, so the tab loads everything after each gap.
                        announced = nil
                        hasOpened = true
                        announce(.ready)
                    }
                }
            } catch {
                // The agent was deleted. Closing ends the tab's watches too.
                if hasOpened, Problem(error).status == 403 { return socket.close(for: error) }
                // The rest of the web app works without an agent, and the desktop shows why it is missing.
                announce(.ready)
            }
        } while (try? await Task.sleep(for: refusalPause)) != nil
    }

    private mutating func refresh(_ request: StatePush.Refresh) {
        for watch in watches.values { watch.subscription.state.refresh(request) }
        guard agent.refresh(request), agentSubscriptions.isEmpty, user.isDesktopAgent else { return }
        agentSubscriptions = [
            // Work can be assigned without an offer, and then the agent's own stream may have no event.
            services.hub.subscribe(to: Hub.topic(agent: user.id)) { [agent, socket] update in
                guard case .event(let event) = update, !event.concernsMessage else { return }
                agent.didChange()
                // The tab does not watch snoozed conversations, but lists them.
                if [.conversationSnoozed, .conversationSnoozeEnded].contains(event.typeValue) { socket.send(event) }
            },
            services.activity.watchQueues(of: user.id, onSettings: { [agent] in agent.didChangeInBackground() }) {
                [socket] queues in
                socket.send(["type": "queues", "items": .list(queues.map(\.json))])
            },
            workbins.add(user, socket),
        ]
    }

    private func markRead(_ frame: JSONValue) throws {
        guard let conversation = frame["conversation"]?.text, let number = frame["number"]?.integer, number > 0 else {
            throw Problem.malformed("A read mark needs a conversation and a message's number.")
        }
        guard let watch = watches[conversation] else { return socket.refuseMark(in: conversation) }
        watch.subscription.markRead(Int(number))
    }

    private mutating func watch(_ conversations: [String]) async throws {
        guard conversations.count <= TabFrame.watchLimit else {
            throw Problem.malformed("A tab watches at most \(TabFrame.watchLimit) conversations.")
        }
        wanted = Set(conversations.filter(\.isIdentifier))
        watches = watches.filter { wanted.contains($0.key) }
        await checkAccess(announcing: true)
    }

    private mutating func follow(_ conversations: [String]) throws {
        guard conversations.count <= TabFrame.followLimit else {
            throw Problem.malformed("A tab follows at most \(TabFrame.followLimit) conversations.")
        }
        followed = followed.filter { conversations.contains($0.key) }
        for id in conversations where id.isIdentifier && followed[id] == nil {
            followed[id] = FollowedConversation(id, for: user, socket, services)
        }
    }

    /// Asks the cluster about new and stale watches. One that is not granted is tried again at the next pong.
    private mutating func checkAccess(announcing: Bool) async {
        socket.ignorePongs(wanted.isEmpty)
        let now = services.now
        let before = Set(watches.keys)
        let due = wanted.filter { watches[$0].map { $0.checkedAt + Self.recheck <= now } ?? true }
        for (conversation, isAllowed) in await Self.access(of: user, to: due, services) {
            if isAllowed {
                watches[conversation] = Watch(
                    subscription: watches[conversation]?.subscription ?? subscribe(conversation), checkedAt: now)
            } else {
                watches[conversation] = nil
            }
        }
        guard announcing || Set(watches.keys) != before else { return }
        socket.send(["type": "watching", "conversations": .list(watches.keys.sorted().map { .text($0) })])
    }

    private static func access(
        of user: Principal, to conversations: Set<String>, _ services: Services
    ) async -> [String: Bool] {
        await withTaskGroup(of: (String, Bool?).self) { group in
            for conversation in conversations {
                group.addTask {
                    do {
                        _ = try await ConversationReader(user, of: conversation, services)
                        return (conversation, true)
                    } catch {
                        return (conversation, [403, 404].contains(Problem(error).status) ? false : nil)
                    }
                }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    private func subscribe(_ conversation: String) -> ConversationWatch {
        ConversationWatch(conversation, for: user, agent: isPushing ? agent : nil, socket, services)
    }

    private mutating func signalTyping(in conversation: String) {
        guard watches[conversation] != nil, user.has(.useDesktop), typing.take("", now: services.now) == nil else {
            return
        }
        services.hub.publish(ConversationSignal.typing.on(conversation, ["from": "agent", "agent": user.id]))
    }
}

extension Principal {
    fileprivate var isDesktopAgent: Bool { clusterRoles.contains(.agent) && has(.useDesktop) }
}

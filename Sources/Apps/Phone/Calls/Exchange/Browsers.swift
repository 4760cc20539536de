import AppCore
import Asterisk
import Synchronization

/// The browsers that are connected to Asterisk. A user has one connection, which outlasts its calls.
final class Browsers: Sendable {
    struct Connection {
        /// Nil for a visitor of the demo shop.
        let user: String?
        /// The call that uses it.
        var call: String?
        var packets: Int64 = 0
        var heardAt = ContinuousClock.now
        var checkedAt = ContinuousClock.now
    }

    private static let prefix = "web."
    /// A closed browser raises no event, so it is recognised by its missing audio.
    private static let silenceLimit = Duration.seconds(6)
    private static let idleCheck = Duration.seconds(10)

    let relay: MediaRelay
    private let connections = Mutex<[String: Connection]>([:])
    /// Used only under the lock of `connections`.
    private let channelsByUser = Mutex<[String?: [String]]>([:])
    private let limit: Int

    init(relay: MediaRelay, limit: Int) {
        self.relay = relay
        self.limit = limit
    }

    static func isBrowser(_ channel: String) -> Bool { channel.hasPrefix(prefix) }

    static func user(of channel: String) -> String? {
        channel.split(separator: ".", maxSplits: 2).dropFirst(2).first.map(String.init)
    }

    var count: Int { connections.withLock(\.count) }
    var users: Set<String> { connections.withLock { Set($0.values.compactMap(\.user)) } }

    /// Returns the channel, whose id names its user, and the SDP answer.
    func connect(_ offer: String, for user: String?) async throws -> (channel: String, answer: String) {
        guard count < limit else {
            throw Problem.unavailable("Browser phones use all media ports. An operator can raise voice.lastMediaPort.")
        }
        let channel = Self.prefix + Signer.randomID() + (user.map { ".\($0)" } ?? "")
        let answer = try await relay.connect(offer, as: channel)
        connections.withLock { add(channel, to: &$0) }
        return (channel, answer)
    }

    /// Reads the connections from the ids of Asterisk's channels.
    func recover(_ channels: Set<String>) async {
        let lost = connections.withLock { all in
            let lost = all.keys.filter { !channels.contains($0) }
            all = [:]
            channelsByUser.withLock { $0 = [:] }
            for channel in channels where Self.isBrowser(channel) { add(channel, to: &all) }
            return lost
        }
        for channel in lost { await relay.disconnect(channel) }
    }

    private func add(_ channel: String, to all: inout [String: Connection]) {
        let user = Self.user(of: channel)
        guard all.updateValue(Connection(user: user), forKey: channel) == nil else { return }
        channelsByUser.withLock { $0[user, default: []].append(channel) }
    }

    func channels(of user: String?) -> [String] {
        connections.withLock { _ in channelsByUser.withLock { $0[user] ?? [] } }
    }

    func channel(of user: String) -> String? { channels(of: user).first }

    /// Returns false if another call uses the connection.
    @discardableResult
    func claim(_ channel: String, for call: String) -> Bool {
        connections.withLock { all in
            guard let connection = all[channel], connection.call ?? call == call else { return false }
            all[channel]?.call = call
            return true
        }
    }

    func isBusy(_ channel: String) -> Bool { connections.withLock { $0[channel]?.call != nil } }

    func release(_ channel: String, from call: String) {
        connections.withLock { if $0[channel]?.call == call { $0[channel]?.call = nil } }
    }

    func remove(_ channel: String) -> Connection? {
        connections.withLock { all in
            guard let removed = all.removeValue(forKey: channel) else { return nil }
            channelsByUser.withLock { $0[removed.user]?.removeAll { $0 == channel } }
            return removed
        }
    }

    /// Returns the channels whose browsers have stopped sending.
    func silent() async throws -> [String] {
        let due = connections.withLock {
            $0.filter { $0.value.call != nil || .now - $0.value.checkedAt > Self.idleCheck }
        }
        var silent: [String] = []
        for (channel, connection) in due {
            // Without rtpengine no audio flows either.
            let packets = (try? await relay.packets(from: channel)) ?? connection.packets
            try Task.checkCancellation()
            let heardAt = packets == connection.packets ? connection.heardAt : .now
            connections.withLock { all in
                all[channel]?.packets = packets
                all[channel]?.heardAt = heardAt
                all[channel]?.checkedAt = .now
            }
            if .now - heardAt > Self.silenceLimit { silent.append(channel) }
        }
        return silent
    }
}

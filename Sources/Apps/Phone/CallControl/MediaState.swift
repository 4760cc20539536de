/// The bridges, listeners, music and mutes of one call in Asterisk.
package struct MediaState: Codable, Equatable, Sendable {
    package struct Listener: Codable, Equatable, Sendable {
        package let target: String
        package let whispers: Bool
    }

    package enum Command: Equatable, Sendable {
        case createBridge(String), deleteBridge(String)
        case add(String, bridge: String), remove(String, bridge: String)
        case startListener(String, Listener), stopListener(String)
        /// Nil stops the sound.
        case play(CallLayout.Sound?, channel: String)
        case mute(String, Bool)
    }

    /// The channels of each bridge.
    package var bridges: [String: Set<String>] = [:]
    /// By the id of the channel that listens.
    package var listeners: [String: Listener] = [:]
    package var sounds: [String: CallLayout.Sound] = [:]
    package var muted: Set<String> = []

    package init() {}

    package init(_ layout: CallLayout, of call: CallState) {
        func channel(_ seat: Seat) -> String? { call.parties[seat].flatMap { $0.isUp ? $0.channel : nil } }
        guard call.customer.isLive else { return }
        for (name, seats) in [("main", layout.main), ("side", layout.side)] {
            let channels = Set(seats.compactMap(channel))
            if channels.count > 1 { bridges["\(call.id).\(name)"] = channels }
        }
        for (supervisor, whispers) in layout.listeners {
            guard let own = channel(.agent(supervisor)), let owner = layout.owner, let target = channel(.agent(owner)),
                let since = call.parties[.agent(owner)]?.since
            else { continue }
            let id =
                "\(call.id).\(whispers ? "coach" : "monitor")."
                + "\(Int(since.timeIntervalSince1970 * 1_000)).\(supervisor).snoop"
            listeners[id] = Listener(target: target, whispers: whispers)
            bridges[id] = [own, id]
        }
        // A caller who has not been answered can hear early media.
        func ear(_ seat: Seat) -> String? { seat == .customer ? call.customer.channel : channel(seat) }
        if let early = layout.earlyMedia, let own = ear(early.listener), let leg = call.parties[early.source]?.channel {
            // A channel joins no bridge before its answer, but can be listened to.
            let id = leg.replacing(".leg", with: ".early.snoop")
            listeners[id] = Listener(target: leg, whispers: false)
            bridges[id] = [own, id]
        }
        for (seat, sound) in layout.sounds { if let channel = ear(seat) { sounds[channel] = sound } }
        muted = Set(call.parties.filter(\.value.isMuted).keys.compactMap(channel))
    }

    /// Every separation precedes every connection, so that nobody overhears a party on the way.
    package func commands(toReach wanted: MediaState) -> [Command] {
        var commands: [Command] = wanted.muted.subtracting(muted).sorted().map { .mute($0, true) }
        commands += listeners.keys.sorted().filter { wanted.listeners[$0] == nil }.map(Command.stopListener)
        for (bridge, channels) in bridges.sorted(by: { $0.key < $1.key }) {
            commands += channels.subtracting(wanted.bridges[bridge] ?? []).sorted().map { .remove($0, bridge: bridge) }
            if wanted.bridges[bridge] == nil { commands.append(.deleteBridge(bridge)) }
        }
        commands += sounds.keys.sorted().filter { wanted.sounds[$0] == nil }.map { .play(nil, channel: $0) }
        for (id, listener) in wanted.listeners.sorted(by: { $0.key < $1.key }) where listeners[id] == nil {
            commands.append(.startListener(id, listener))
        }
        for (bridge, channels) in wanted.bridges.sorted(by: { $0.key < $1.key }) {
            if bridges[bridge] == nil { commands.append(.createBridge(bridge)) }
            commands += channels.subtracting(bridges[bridge] ?? []).sorted().map { .add($0, bridge: bridge) }
        }
        for (channel, sound) in wanted.sounds.sorted(by: { $0.key < $1.key }) where sounds[channel] != sound {
            commands.append(.play(sound, channel: channel))
        }
        return commands + muted.subtracting(wanted.muted).sorted().map { .mute($0, false) }
    }

    package mutating func record(_ command: Command) {
        switch command {
        case .createBridge(let id): bridges[id] = []
        case .deleteBridge(let id): bridges[id] = nil
        case .add(let channel, let bridge): bridges[bridge]?.insert(channel)
        case .remove(let channel, let bridge): bridges[bridge]?.remove(channel)
        case .startListener(let id, let listener): listeners[id] = listener
        case .stopListener(let id): listeners[id] = nil
        case .play(let sound, let channel): sounds[channel] = sound
        case .mute(let channel, true): muted.insert(channel)
        case .mute(let channel, false): muted.remove(channel)
        }
    }

    /// Whether anything still refers to the channel.
    package func uses(_ channel: String) -> Bool {
        bridges.values.contains { $0.contains(channel) } || sounds[channel] != nil || muted.contains(channel)
            || listeners.values.contains { $0.target == channel }
    }
}

import AppCore
import Asterisk
import CallControl
import Foundation
import PhoneSetup
import Recordings
import TandemSDK

/// Reads the calls in progress after a restart.
extension Exchange {
    /// Returns the calls of all files. One that cannot be read is set aside, and its call is rebuilt.
    func storedCalls(channels: [ARIChannel], bridges: [ARIBridge]) async throws -> [StoredCall] {
        var calls: [StoredCall] = []
        var lost: [LostCall] = []
        for name in folder.names(in: .calls) {
            guard !name.hasPrefix(".") else {
                // The draft of a write that a crash interrupted. The call's own file is intact.
                folder.remove(.calls, name)
                continue
            }
            switch folder.load(StoredCall.self, from: .calls, name) {
            case .success(let call): calls.append(call)
            case .failure(let cause): lost.append(try await investigate(name, cause))
            }
        }
        guard !lost.isEmpty else { return calls }
        let taken = Set(calls.flatMap(\.resources))
        var free: [LiveChannel] = []
        for channel in channels where !taken.contains(channel.id) {
            let dialled = await dialledNumber(of: channel, in: plans.latest)
            free.append(LiveChannel(channel, dialled: dialled, bridges: bridges, plan: plans.latest, now: services.now))
        }
        let rebuilt = rebuild(lost, from: free, beside: calls)
        try await setAside(lost, keeping: calls + rebuilt)
        for call in rebuilt {
            do { try folder.save(call, to: .calls, call.state.id + ".json") } catch {
                report("a call's file cannot be written", error)
            }
        }
        // A rebuilt call reports its own users again.
        let named = Set(lost.flatMap(\.texts.all)).intersection(plans.latest.staff.keys)
        for user in named.subtracting(calls.flatMap(\.directUsers)) {
            try? await cluster.setDirectCall(of: user, isActive: false)
        }
        return calls + rebuilt
    }

    /// Looks up a lost call's record and conversation.
    /// - Throws: while the cluster is unavailable. Nothing has changed then, and the recovery is repeated.
    private func investigate(_ file: String, _ cause: UnreadableData) async throws -> LostCall {
        var call = LostCall(file: file, cause: cause, texts: QuotedTexts(folder.read(.calls, file) ?? []))
        guard file.wholeMatch(of: /call-[0-9a-f]{20}\.json/) != nil else { return call }
        try await LineSilence.stopAll(of: call.id, ari)
        // Calls do not depend on PostgreSQL.
        let logged = try? await CallLog(services: services).latestRecord(ofCall: call.id)
        call.record = logged?.record
        let created = try await cluster.conversations(externalId: call.id)
        var candidates = call.texts.conversations + created.items.map(\.id)
        if let logged { candidates.insert(logged.conversation, at: 0) }
        for id in candidates where call.conversation == nil {
            let conversation = try await cluster.conversationIfPresent(id)
            if conversation?.state != "ended" { call.conversation = conversation }
        }
        return call
    }

    private func rebuild(_ lost: [LostCall], from channels: [LiveChannel], beside intact: [StoredCall]) -> [StoredCall]
    {
        let plan = plans.latest
        let unclaimed = channels.filter { channel in
            channel.isIncoming && channel.isUp && !lost.contains { $0.owns(channel) }
        }
        let withoutCaller = lost.filter { call in !channels.contains { $0.isIncoming && call.owns($0) } }
        var calls: [StoredCall] = []
        var stranded = unclaimed
        for call in lost {
            guard !(intact + calls).contains(where: { call.isSame(as: $0.state) }) else { continue }
            var own = channels.filter(call.owns)
            // A caller outside any bridge is recognized by the number, unless that could swap two callers.
            let callers = unclaimed.filter { $0.party.number == call.number }
            let claimants = withoutCaller.filter { $0.number == call.number }.map(\.file)
            if callers.count == 1, claimants == [call.file] { own += callers }
            stranded.removeAll { channel in own.contains { $0.id == channel.id } }
            if let rebuilt = call.rebuilt(from: own, in: plan, now: services.now) {
                calls.append(rebuilt)
            } else {
                stranded += own.filter { $0.isIncoming || ($0.isUp && $0.party.trunk != nil) }
            }
        }
        return calls + stranded.map { StoredCall(restarting: $0, in: plan, now: services.now) }
    }

    /// Moves the lost calls' files away, with the audio that no call continues.
    private func setAside(_ lost: [LostCall], keeping calls: [StoredCall]) async throws {
        let parts = calls.flatMap { [$0.recording?.part, $0.voicemail?.part, $0.message?.part] }
        var audio = try await recordings.stopOrphans(except: Set(parts.compactMap { $0?.id }))
        for call in lost {
            let own = call.texts.all.flatMap { audio.removeValue(forKey: $0) ?? [] }
            folder.setAside(.calls, call.file, withAudio: own, because: call.cause, log: services.failures)
        }
        let cause = UnreadableData(reason: "The call that it belongs to is unknown.")
        for file in audio.values.joined() { folder.setAside(.recordings, file, because: cause, log: services.failures) }
    }
}

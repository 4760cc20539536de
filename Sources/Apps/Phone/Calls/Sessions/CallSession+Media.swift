import AppCore
import Asterisk
import CallControl
import Foundation
import LanguageModels
import MessageStore
import PhoneAudio
import Recordings
import PhoneSetup

/// Bridges, recording and transcription.
extension CallSession {
    /// A longer recording continues in a new part.
    private static let partSeconds: TimeInterval = 900

    /// Recording and transcription stop before the customer leaves the bridge, and an activity starts only afterwards.
    func applyMedia() async throws {
        let (layout, call) = (layout, state)
        await stopActivity(unless: layout.activity)
        let target = recordingTarget(call, layout)
        let provider =
            layout.isWithAgent && [.on, .off].contains(call.recording) ? queueSettings?.transcriptionProvider : nil
        if provider == nil { transcription.take()?.cancel() }
        if let recording = stored.recording,
            recording.owner != target?.owner || now.timeIntervalSince(recording.part.startedAt) > Self.partSeconds
        {
            try await stop(recording)
        }
        for command in stored.media.commands(toReach: MediaState(layout, of: call)) {
            try await perform(command)
            stored.media.record(command)
        }
        let failed = call.parties.values.filter { !$0.isLive && $0.failure == .noAnswer }.compactMap(\.channel)
        for channel in Set(leaving + failed) where !stored.media.uses(channel) { try await dismiss(channel) }
        guard call.customer.isUp, let channel = call.customer.channel, layout == self.layout else { return }
        startActivity(layout.activity, on: channel)
        if let target, stored.recording == nil { try await startRecording(target.channel, for: target.owner) }
        if let provider, transcription == nil {
            transcription = Task {
                // It returns only if Asterisk stops sending the audio.
                repeat {
                    await transcribe(channel, with: provider)
                } while (try? await Task.sleep(for: .seconds(3))) != nil
            }
        }
    }

    private func perform(_ command: MediaState.Command) async throws {
        let ari = exchange.ari
        switch command {
        case .createBridge(let id): try await ari.createBridge(id)
        case .deleteBridge(let id): try await ari.sendIfPresent("DELETE", "bridges/\(id)")
        case .add(let channel, let bridge):
            try await ari.post(toNewChannel: "bridges/\(bridge)/addChannel", ["channel": channel])
        case .remove(let channel, let bridge):
            try await ari.sendIfPresent("POST", "bridges/\(bridge)/removeChannel", ["channel": channel])
        case .startListener(let id, let listener):
            try await ari.snoop(on: listener.target, as: id, hearing: "both", whispers: listener.whispers)
        case .stopListener(let id): try await ari.hangUp(id)
        case .play(nil, let channel): try await ari.sendIfPresent("DELETE", "channels/\(channel)/moh")
        case .play(let sound, let channel):
            let name = sound == .ringing ? AsteriskFolder.ringing : exchange.music(of: routing?.queue)
            try await ari.sendIfPresent("POST", "channels/\(channel)/moh", ["mohClass": name])
        case .mute(let channel, let isMuted):
            try await ari.sendIfPresent(isMuted ? "POST" : "DELETE", "channels/\(channel)/mute", ["direction": "in"])
        }
    }

    /// A user's browser stays connected for the next call.
    private func dismiss(_ channel: String) async throws {
        if !Browsers.isBrowser(channel) {
            try await exchange.ari.hangUp(channel)
            exchange.vacate(channel)
        } else if exchange.browsers.channels(of: nil).contains(channel) {
            await exchange.drop(browser: channel)
        } else {
            exchange.browsers.release(channel, from: id)
        }
        leaving.removeAll { $0 == channel }
        if let seat = state.seat(ofChannel: channel), state.parties[seat]?.isLive == false {
            state.parties[seat]?.channel = nil
        }
    }

    /// Returns the channel to record now. A user's recording on demand has what that user says and hears.
    private func recordingTarget(_ call: CallState, _ layout: CallLayout) -> (channel: String, owner: RecordingOwner)? {
        if let conversation = call.conversation {
            return layout.isWithAgent && call.recording == .on
                ? call.customer.channel.map { ($0, .conversation(conversation)) } : nil
        }
        guard let user = call.recorder, let seat = call.seat(ofUser: user), layout.main.contains(seat),
            let channel = call.parties[seat]?.channel
        else { return nil }
        return (channel, owner(user, other: seat == .customer ? call.guest : call.customer))
    }

    private func startRecording(_ channel: String, for owner: RecordingOwner) async throws {
        let recording = StoredCall.Recording(part: RecordingPart(.call, now: now), owner: owner)
        stored.recording = recording
        save()
        do {
            let tracks = recording.part.tracks
            for track in tracks {
                try await exchange.ari.snoop(on: channel, as: "\(id).\(track.name)", hearing: track.direction)
            }
            for track in tracks { try await exchange.recordings.record("\(id).\(track.name)", as: track.name) }
        } catch {
            try await stop(recording)
            throw error
        }
    }

    private func stop(_ recording: StoredCall.Recording) async throws {
        try await exchange.recordings.stop(recording.part)
        for track in recording.part.tracks { try await exchange.ari.hangUp("\(id).\(track.name)") }
        try exchange.recordings.submit(recording.part, for: recording.owner)
        stored.recording = nil
        exchange.request(.recordings)
    }

    private func transcribe(_ channel: String, with provider: String) async {
        guard let conversation else { return }
        let speech = Speech(provider: provider, language: stored.speech.language, division: queueSettings?.division)
        await withTaskGroup(of: Void.self) { group in
            for direction in ["in", "out"] {
                group.addTask { [exchange, id] in
                    let recognizer = SpeechRecognizer(exchange: exchange, call: id, speech: speech)
                    do {
                        try await recognizer.transcribe(channel, hearing: direction) { result in
                            await self.store(
                                result, isCustomer: direction == "in", in: conversation.id,
                                after: conversation.messageCount ?? 0)
                        }
                    } catch {
                        if !Task.isCancelled {
                            await self.store(.failure(error), isCustomer: true, in: conversation.id, after: 0)
                        }
                    }
                }
            }
            await group.next()
            group.cancelAll()
        }
    }

    private func store(
        _ result: Result<String, any Error>, isCustomer: Bool, in conversation: String, after count: Int
    ) async {
        do {
            let text = try result.get()
            let agent = isCustomer ? nil : routing?.owner ?? stored.record.participants.last?.user ?? ""
            if !text.isEmpty {
                try await SpokenMessages(exchange.services).append(
                    text, by: agent, to: conversation, clusterCount: count)
            }
            hasTranscriptionFailed = false
        } catch {
            hasTranscriptionFailed = true
        }
        wake()
    }
}

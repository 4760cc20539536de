import AppCore
import Asterisk
import CallControl
import FlowEngine
import Foundation
import Languages
import Localization
import PhoneSetup
import Recordings

/// Starts, pauses and stops a call's recording. The running part is in the call's file.
enum CallRecorder {
    /// A longer recording continues in a new part.
    private static let partSeconds: TimeInterval = 900

    /// Returns the channel to record now. A user's recording on demand has what that user says and hears.
    static func target(
        _ call: CallState, _ layout: CallLayout, in session: isolated CallSession
    ) -> (channel: String, owner: RecordingOwner)? {
        if let conversation = call.conversation {
            return layout.isWithAgent && call.recording == .on
                ? call.customer.channel.map { ($0, .conversation(conversation)) } : nil
        }
        guard let user = call.recorder, let seat = call.seat(ofUser: user), layout.main.contains(seat),
            let channel = call.parties[seat]?.channel
        else { return nil }
        return (channel, owner(user, other: seat == .customer ? call.guest : call.customer, in: session))
    }

    static func start(_ channel: String, for owner: RecordingOwner, in session: isolated CallSession) async throws {
        let recording = StoredCall.Recording(part: RecordingPart(.call, now: session.now), owner: owner)
        session.stored.recording = recording
        session.save()
        do {
            let tracks = recording.part.tracks
            for track in tracks {
                try await session.exchange.ari.snoop(
                    on: channel, as: "\(session.id).\(track.name)", hearing: track.direction)
            }
            for track in tracks {
                try await session.exchange.recordings.record("\(session.id).\(track.name)", as: track.name)
            }
            session.stored.recording?.part.runningSince = Date()
        } catch {
            try await stop(recording, in: session)
            throw error
        }
    }

    /// Ends the running part if it has another owner, or is long enough.
    static func endPart(unlessFor owner: RecordingOwner?, in session: isolated CallSession) async throws {
        guard let recording = session.stored.recording,
            recording.owner != owner || session.now.timeIntervalSince(recording.part.startedAt) > Self.partSeconds
        else { return }
        try await stop(recording, in: session)
    }

    private static func stop(_ recording: StoredCall.Recording, in session: isolated CallSession) async throws {
        try await session.exchange.recordings.stop(recording.part)
        for track in recording.part.tracks { try await session.exchange.ari.hangUp("\(session.id).\(track.name)") }
        try session.exchange.recordings.submit(recording.part, for: recording.owner)
        session.stored.recording = nil
        session.exchange.request(.recordings)
    }

    /// Nil for a call that is not recorded, and has nothing to hide.
    static func isSuspended(in session: isolated CallSession) -> Bool? {
        session.layout.phase == .secure ? true : session.state.recording == .off ? nil : session.state.recording != .on
    }

    static func pause(_ pauses: Bool, byAgent: Bool, requiresRecording: Bool, in session: isolated CallSession) throws {
        guard !byAgent || !pauses || session.queueSettings?.agentsMayPause != false else {
            throw Problem.forbidden("Agents may not pause recordings in this queue.")
        }
        if [.on, .paused].contains(session.state.recording) {
            session.state.recording = pauses ? .paused : .on
        } else if requiresRecording {
            throw Problem.conflict("The call is not recorded.")
        }
    }

    /// Plays the notice before a call without a recording is transcribed. A caller hears it on entering the queue.
    static func announceTranscript(in session: isolated CallSession) {
        let call = session.state
        guard call.hasHeardNotice == nil, call.recording == .off, call.task == nil, call.interruption == nil,
            call.customer.isUp, session.wantedTranscriber != nil,
            session.layout.isWithAgent || (call.direction == .inbound && session.layout.phase == .queue)
        else { return }
        session.state.hasHeardNotice = false
        session.state.task = .notice
    }

    /// Performs a flow's Recording step.
    static func apply(
        _ change: RecordingChange, on line: CallerLine, in session: isolated CallSession
    ) async throws -> FlowResult {
        guard session.state.recording != .refused else {
            return FlowResult(exit: change.recording == .on || change.transcribes == true ? "refused" : "next")
        }
        switch change.recording {
        case .on where session.state.recording == .off:
            // As at the reception, a caller who could not be told is not recorded.
            let isTold = change.playsNotice ? try await line.announce(SpokenText.recordingNotice) : true
            if isTold { session.state.recording = .on }
        case .off: session.state.recording = .off
        case .refused: session.state.recording = .refused
        case .on, nil: break
        }
        session.state.transcribes = change.transcribes ?? session.state.transcribes
        if change.transcribes == true, !change.playsNotice { session.state.hasHeardNotice = true }
        // The flow does not repeat the step after a crash.
        await session.checkpoint()
        return FlowResult()
    }

    /// Starts or stops a recording on demand. Every party hears a notice first.
    static func recordOnDemand(_ isWanted: Bool, by user: String, in session: isolated CallSession) async throws {
        guard try await session.exchange.principal(of: user)?.has(.recordOnDemand) == true else {
            throw Problem.forbidden("Recording on demand needs the permission \(Permission.recordOnDemand.id).")
        }
        if session.state.conversation != nil {
            guard isWanted, user == session.layout.owner, session.state.recording == .off, session.state.task == nil,
                session.layout.main.count == 2
            else {
                throw Problem.conflict(
                    "The agent can start a recording only while alone with a caller "
                        + "who is not recorded and has not refused."
                )
            }
            session.state.recording = .on
            session.state.task = .notice
            return
        }
        guard session.state.recorder ?? user == user else {
            throw Problem.conflict("Another party is recording this call.")
        }
        guard isWanted else { return session.state.recorder = nil }
        guard session.state.recorder == nil else { return }
        guard session.state.holder == nil else { throw Problem.conflict("A call on hold cannot be recorded.") }
        try DirectCallCommands.requireTalking(user, in: session)
        let parties = session.state.parties
        let speech = session.stored.speech
        let plan = session.exchange.plans.latest
        let splitter = SentenceSplitter(speech, plan, session.exchange.services.catalogue)
        var sounds: [String] = []
        for sentence in splitter.sentences(of: SpokenMessage(SpokenText.recordingStarted)) {
            sounds.append("sound:" + (try await session.exchange.speaker.sound(of: sentence, speech, in: plan)))
        }
        try await session.exchange.ari.send(
            "POST", "bridges/\(session.id).main/play", ["media": sounds.joined(separator: ",")])
        guard session.state.parties == parties, session.state.recorder == nil else {
            throw Problem.conflict("The call has changed. Start the recording again.")
        }
        session.state.recorder = user
    }

    static func owner(_ user: String, other: Party?, in session: isolated CallSession) -> RecordingOwner {
        .user(
            .init(
                user: user, otherNumber: other?.shownNumber, otherName: other?.name,
                numbers: session.state.parties.values.filter { $0.isUp && $0.user == nil }.compactMap(\.number)
                    .sorted(),
                division: session.stored.speech.division,
                language: session.stored.speech.spoken.text))
    }
}

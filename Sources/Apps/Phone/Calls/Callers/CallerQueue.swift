import CallControl
import Flows
import Foundation
import PhoneSetup
import TandemSDK

/// Music in a queue, with its flow or else its announcements and the offers of a callback and of voicemail.
struct CallerQueue {
    let line: CallerLine

    func wait(in queue: String, in session: isolated CallSession) async throws {
        if let deadline = session.stored.campaign?.deadline {
            try await Task.sleep(for: .seconds(max(0, deadline.timeIntervalSince(session.now))))
            session.wake(rereading: true)
            // Music follows only if the cluster does not let go of the call.
            try await Task.sleep(for: .seconds(2))
        }
        let began = ContinuousClock.now
        let music = session.exchange.music(of: queue)
        await line.play(music: music)
        let settings = session.exchange.plans.latest.queues[queue]
        var hasFlow = session.stored.namesQueueFlows == true || session.queueFlows?.waitingFlow != nil
        guard let id = session.state.conversation, settings != nil || hasFlow else { return }
        // An agent who is free takes the call before any announcement.
        try await Task.sleep(for: .milliseconds(500))
        while true {
            guard let waiting = try? await session.exchange.cluster.conversation(id), waiting.state == "waiting",
                waiting.queue == queue
            else {
                try await Task.sleep(for: .seconds(1))
                continue
            }
            if hasFlow {
                hasFlow = false
                let hasRun = try await CallerFlows(line: line).runPhase(of: id, music: music, in: session)
                await line.play(music: music)
                // The flow has taken the place of the first announcement.
                if hasRun, let settings { try await Task.sleep(for: .seconds(settings.intervalSeconds)) }
                await line.clearKeys()
                continue
            }
            guard let settings else { return }
            if try await announce(waiting, settings, after: (.now - began) / .seconds(1), in: session) { return }
            await line.play(music: music)
        }
    }

    /// Makes one announcement and waits for a key until the next. Returns whether the wait has become a callback.
    private func announce(
        _ waiting: Conversation, _ settings: VoiceQueue, after seconds: Double, in session: isolated CallSession
    ) async throws -> Bool {
        if let message = settings.message { await line.say(message, settings.translations) }
        let isUnstaffed = await session.exchange.staffing.hasNobody(for: waiting)
        if isUnstaffed, settings.announcesPosition || settings.announcesWait {
            await line.say(SpokenText.nobodyOnQueue)
        }
        if settings.announcesPosition, let position = waiting.position { await line.say(SpokenText.position(position)) }
        if settings.announcesWait, !isUnstaffed, let wait = waiting.ewt {
            await line.say(SpokenText.wait(seconds: wait.seconds))
        }
        let isLong = isUnstaffed || max(waiting.ewt?.seconds ?? .infinity, seconds) >= Double(settings.offerFromSeconds)
        if isLong, settings.offersCallback { await line.say(SpokenText.queueCallbackOffer) }
        if isLong, settings.offersVoicemail { await line.say(SpokenText.queueVoicemailOffer) }
        switch try await line.keys(upTo: 1, seconds: settings.intervalSeconds) {
        case "1" where settings.offersCallback:
            await line.play(music: nil)
            guard let number = try await CallbackBooking(line: line).askNumber(in: session) else { return false }
            if try await CallbackBooking.convert(waiting.id, number: number, in: session) != nil { return true }
        case "2" where settings.offersVoicemail:
            await line.play(music: nil)
            if try await CallerVoicemail(line: line).takeVoicemail(for: waiting.queue, in: session) { return true }
        default: return false
        }
        await line.say(SpokenText.callbackRefused)
        return false
    }
}

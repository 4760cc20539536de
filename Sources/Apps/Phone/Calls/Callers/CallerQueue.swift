import CallControl
import Foundation
import PhoneSetup
import TandemSDK

/// Music and announcements in a queue, with the offers of a callback and of voicemail.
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
        await line.play(music: session.exchange.music(of: queue))
        guard let id = session.state.conversation, let settings = session.exchange.plans.latest.queues[queue] else {
            return
        }
        // An agent who is free takes the call before any announcement.
        try await Task.sleep(for: .milliseconds(500))
        while true {
            let waiting = try? await session.exchange.cluster.conversation(id)
            guard waiting?.state == "waiting" else {
                try await Task.sleep(for: .seconds(1))
                continue
            }
            if let message = settings.message { await line.say(message) }
            if settings.announcesPosition, let position = waiting?.position {
                await line.say(SpokenText.position(position))
            }
            if settings.announcesWait, let wait = waiting?.ewt {
                await line.say(SpokenText.wait(seconds: wait.seconds))
            }
            let isLong =
                max(waiting?.ewt?.seconds ?? .infinity, (.now - began) / .seconds(1))
                >= Double(settings.offerFromSeconds)
            if isLong, settings.offersCallback { await line.say(SpokenText.queueCallbackOffer) }
            if isLong, settings.offersVoicemail { await line.say(SpokenText.queueVoicemailOffer) }
            switch try await line.keys(upTo: 1, seconds: settings.intervalSeconds) {
            case "1" where settings.offersCallback:
                await line.play(music: nil)
                guard let number = try await CallbackBooking(line: line).askNumber(in: session) else { break }
                if try await CallbackBooking.convert(id, number: number, in: session) != nil { return }
                await line.say(SpokenText.callbackRefused)
            case "2" where settings.offersVoicemail:
                await line.play(music: nil)
                if try await CallerVoicemail(line: line).takeVoicemail(for: queue, in: session) { return }
                await line.say(SpokenText.callbackRefused)
            default: break
            }
            await line.play(music: session.exchange.music(of: queue))
        }
    }
}

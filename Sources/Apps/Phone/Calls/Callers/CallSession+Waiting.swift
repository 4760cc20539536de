import AppCore
import CallControl
import Foundation
import JSONDocuments
import Recordings
import TandemSDK

/// Music and announcements in a queue, the callback offer, and voicemail.
extension CallSession {
    private static let messageSeconds = 180
    private static let numberAttempts = 3

    func wait(in queue: String, on line: CallerLine) async throws {
        if let deadline = stored.campaign?.deadline {
            try await Task.sleep(for: .seconds(max(0, deadline.timeIntervalSince(now))))
            wake(rereading: true)
            // Music follows only if the cluster does not let go of the call.
            try await Task.sleep(for: .seconds(2))
        }
        let began = ContinuousClock.now
        await line.play(music: exchange.music(of: queue))
        guard let id = state.conversation, let settings = exchange.plans.latest.queues[queue] else { return }
        // An agent who is free takes the call before any announcement.
        try await Task.sleep(for: .milliseconds(500))
        while true {
            let waiting = try? await exchange.cluster.conversation(id)
            guard waiting?.state == "waiting" else {
                try await Task.sleep(for: .seconds(1))
                continue
            }
            if let message = settings.message { await line.say(message) }
            if settings.announcesPosition, let position = waiting?.position {
                await line.say(QueueAnnouncement.position(position))
            }
            if settings.announcesWait, let wait = waiting?.ewt {
                await line.say(QueueAnnouncement.wait(seconds: wait.seconds))
            }
            let isLong =
                max(waiting?.ewt?.seconds ?? .infinity, (.now - began) / .seconds(1))
                >= Double(settings.offerFromSeconds)
            if isLong, settings.offersCallback { await line.say("To keep your place and be called back, press 1.") }
            if isLong, settings.offersVoicemail { await line.say("To leave a message, press 2.") }
            switch try await line.keys(upTo: 1, seconds: settings.intervalSeconds) {
            case "1" where settings.offersCallback:
                await line.play(music: nil)
                guard let number = try await callbackNumber(on: line) else { break }
                if try await book("conversations/\(id)/callback", ["number": .text(number)]) != nil { return }
                await line.say("Sorry, we cannot call that number back. Please hold the line.")
            case "2" where settings.offersVoicemail:
                await line.play(music: nil)
                if try await takeVoicemail(for: queue, on: line) { return }
                await line.say("Sorry, we cannot call that number back. Please hold the line.")
            default: break
            }
            await line.play(music: exchange.music(of: queue))
        }
    }

    /// Returns the caller's own number, or one that the caller types.
    func callbackNumber(on line: CallerLine) async throws -> String? {
        if let own = state.customer.number, own.hasPrefix("+") {
            await line.say(
                "To be called on the number that you are calling from, press 1. For another number, press 2.")
            guard let key = try await line.keys(upTo: 1, seconds: 5) else { return nil }
            if key == "1" { return own }
        }
        for _ in 0..<Self.numberAttempts {
            await line.say("Please enter your phone number, followed by the hash key.")
            guard let keys = try await line.keys(upTo: 20, seconds: 8) else { continue }
            let typed = keys.hasPrefix("00") ? "+" + keys.dropFirst(2) : keys
            if let number = exchange.plans.latest.normalized(typed), number.hasPrefix("+") { return number }
            await line.say("That is not a valid phone number.")
        }
        return nil
    }

    /// Returns whether the message has become a callback.
    func takeVoicemail(for queue: String, on line: CallerLine) async throws -> Bool {
        var number = state.customer.number.flatMap { $0.hasPrefix("+") ? $0 : nil }
        if number == nil { number = try await callbackNumber(on: line) }
        guard let number else { return false }
        await line.say("Please leave your message after the tone, and then hang up or press the hash key.")
        await line.beep()
        try await line.finishSpeaking()
        await line.clearKeys()
        await line.stopMusic()
        let part = RecordingPart(.voicemail, now: now)
        stored.voicemail = StoredCall.Voicemail(part: part, queue: queue, number: number)
        save()
        for track in part.tracks { try await exchange.recordings.record(line.channel, as: track.name) }
        _ = try await line.keys(upTo: 1, seconds: Self.messageSeconds)
        return try await Task { try await submitVoicemail() }.value
    }

    /// Ends the recording and routes it. A caller who waits keeps the place in the queue.
    func submitVoicemail() async throws -> Bool {
        guard let voicemail = stored.voicemail else { return false }
        try await exchange.recordings.stop(voicemail.part)
        try await reread()
        let own = state.conversation
        let attributes = JSONValue(
            texts: (conversation?.attributes ?? [:]).merging([StoredCall.voicemailAttribute: "yes"]) { $1 })
        var callback: String?
        if let own, routing?.owner != nil || routing?.isToBeCalled == true {
            callback = own
        } else if let own, ["waiting", "alerting"].contains(routing?.state) {
            // The mark comes first, because an agent can get the callback at once.
            try await mark(own, hasVoicemail: true)
            callback = try await book("conversations/\(own)/callback", ["number": .text(voicemail.number)])
            if callback != own { try await mark(own, hasVoicemail: false) }
        } else {
            let body: JSONValue = [
                "queue": .text(voicemail.queue), "number": .text(voicemail.number),
                "externalId": .text(voicemail.part.id),
                "attributes": attributes,
            ]
            callback = try await bookCallback(body, to: voicemail.number)
        }
        if let callback, callback != own { try await mark(callback, hasVoicemail: true) }
        try exchange.recordings.submit(
            voicemail.part, for: (callback ?? stored.recordedUnder.first).map { .conversation($0) })
        stored.voicemail = nil
        exchange.request(.recordings)
        if callback != nil, !state.customer.isLive, let conversation { try await exchange.flows.complete(conversation) }
        return callback != nil
    }

    /// The cluster refuses this once an agent has the conversation, which then needs no mark.
    private func mark(_ id: String, hasVoicemail: Bool) async throws {
        var attributes = try await exchange.cluster.conversation(id).attributes
        attributes[StoredCall.voicemailAttribute] = hasVoicemail ? "yes" : nil
        let change: JSONValue = ["attributes": JSONValue(texts: attributes)]
        _ = try await exchange.cluster.send(
            "PATCH", "\(TandemClient.basePath)/conversations/\(id)", body: change.encoded)
    }

    /// Books a new callback. Its link is unverified if the caller keyed in the number.
    func bookCallback(_ body: JSONValue, to number: String) async throws -> String? {
        let mark: JSONValue? = number == state.customer.number ? nil : .flag(true)
        return try await book("callbacks", origin(body, phone: number).setting("customerUnverified", to: mark))
    }

    /// Returns the id of the callback, which can be an open one for the same number; nil if the queue refuses it.
    func book(_ path: String, _ body: JSONValue) async throws -> String? {
        // A flow computes its queue, so the cluster must keep it within the number's division.
        let scope = stored.speech.division.map { [$0] + divisions } ?? ["*"]
        let response = try await Task { [client = Exchange.client(exchange.services, divisions: scope)] in
            try await client.send(
                "POST", "\(TandemClient.basePath)/\(path)", body: body.encoded,
                headers: [("Idempotency-Key", Signer.randomID())])
        }.value
        guard response.status < 500, response.status != 429 else { throw TandemError(response) }
        let reply = try JSONParser.parse(response.body)
        if response.status < 300 { return reply["id"]?.text }
        if body["customerUnverified"] != nil, case .refused(let problem) = TandemError(response),
            problem.isBelowVersionFloor
        {
            return try await book(path, body.setting("customerUnverified", to: nil))
        }
        guard let existing = reply["detail"]?.text?.firstMatch(of: /already, as ([A-Za-z0-9_-]+)/),
            response.status == 409
        else {

            return nil
        }
        if path != "callbacks" { state.task = .farewell(CallStep.callbackPromise) }
        return String(existing.1)
    }
}

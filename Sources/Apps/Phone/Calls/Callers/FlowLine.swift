import AppCore
import CallControl
import FlowEngine
import FlowRuns
import Localization
import Payments
import PhoneSetup
import TandemSDK

/// A call as flows and payments use it.
struct FlowLine: CallLine, Keypad {
    private static let cardSeconds = 15
    /// Callers look back at the card after each group of digits.
    private static let cardPause = Duration.seconds(10)

    let session: CallSession
    let line: CallerLine
    /// The agent who waits for the flow.
    let agent: String?
    /// The queue's music, for a caller who waits.
    var music: String?

    var language: LanguageTag { line.speech.spoken }
    var numberLanguage: LanguageTag { line.speech.standard }

    func say(_ message: SpokenMessage) async { await line.say(message) }
    func followLanguage(in attributes: [String: String]) async { await session.followLanguage(in: attributes) }
    func finishSpeaking() async throws { try await line.finishSpeaking() }
    func listen(_ listening: Listening) async throws -> FlowInput { try await line.listen(listening) }
    func exposure() async throws -> String? { try await CallerPrivacy.exposure(of: line.channel, in: session) }
    func show(stage: String) async { await session.show(secureStage: stage) }

    func pause(seconds: Double) async throws {
        try await line.finishSpeaking()
        try await Task.sleep(for: .seconds(seconds))
        // A key that was pressed during the music must not answer a later question.
        if music != nil { await line.clearKeys() }
    }

    func ask(_ question: CardEntry.Question) async throws -> String? {
        for text in question.texts { await line.say(text) }
        if let request = question.confirmation {
            try await line.finishSpeaking()
            await line.clearKeys()
            await line.say(request)
        }
        let keys = try await line.keys(upTo: question.maximumKeys, seconds: Self.cardSeconds, pause: Self.cardPause)
        return keys?.replacing("*", with: ".")
    }

    func perform(
        _ request: CallRequest, attributes: [String: String], voice: LanguageTag?, key: String
    ) async throws -> FlowResult {
        switch request {
        case .forward(let number):
            return try await CallGuests.forward(to: number, on: line, in: session).map(FlowResult.failure)
                ?? FlowResult()
        case .optOut:
            return try await CampaignTracker.optOut(in: session)
                ? FlowResult() : .failure("The customer's number is withheld.")
        case .voicemail(let queue, let routing):
            return try await offer {
                try await CallerVoicemail(line: line).takeVoicemail(for: queue, routing: routing, in: session)
            }
        case .keepPlace(let number, let text):
            return try await offer {
                try await CallbackBooking(line: line).keepPlace(
                    number: number, promise: text, voice: voice, in: session)
            }
        case .recording(let change): return try await CallRecorder.apply(change, on: line, in: session)
        case .payment(let application, let amount, let reference):
            guard let conversation = await session.conversation else { throw CancellationError() }
            try await line.prepareDigits()
            let payment = PaymentSession(
                session.exchange.services, conversation: conversation.id, division: conversation.division, agent: agent)
            let result = try await payment.take(
                application: application, amount: amount, reference: reference, attributes: attributes, key: key,
                on: self)
            // Digits that the caller is still typing must not reach the next question, which has a transcript.
            if result.exit == "next" { await line.clearKeys() } else { try await line.discardKeys() }
            await session.show(secureStage: nil)
            return result
        }
    }

    /// Runs a dialog that books a callback, without the music.
    private func offer(_ book: () async throws -> Bool) async throws -> FlowResult {
        await line.play(music: nil)
        if try await book() { return FlowResult() }
        await line.play(music: music)
        return .failure("The caller gave no number, or the queue refused the callback.")
    }
}

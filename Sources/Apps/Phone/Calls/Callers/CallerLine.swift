import AppCore
import Asterisk
import CallControl
import FlowEngine
import Languages
import Localization
import PhoneAudio
import PhoneSetup
import Synchronization

/// Speaks to the customer's channel, and takes its keys and speech. Keys are never logged or stored here.
actor CallerLine {
    private enum Heard {
        case nothing, speaking
        case utterance([Int16])
        case failed
    }

    private static let keyLimit = 64
    private static let keyPause = Duration.seconds(4)
    private static let discardPause = Duration.seconds(2)
    /// The longest prompt, with a margin.
    private static let playLimit = Duration.seconds(660)
    private static let utteranceLimit = Duration.seconds(20)
    /// A caller who waits for a prompt or a reply hears ticks after each silence of this length.
    private static let tickPause = Duration.seconds(3)
    /// For one reply.
    private static let tickLimit = 10

    nonisolated let channel: String
    private let exchange: Exchange
    private let call: String
    private nonisolated let settings: Mutex<Speech>
    private let changes = Changes()
    /// The sounds that are still to be played. Each is made after the one before it.
    private var queue: [Task<String?, Never>] = []
    private var ready: Set<Task<String?, Never>> = []
    private var player: Task<Void, Never>?
    private var playback: String?
    private var music: String?
    /// Plays ticks from the end of an utterance until the line is used again.
    private var ticking: Task<Void, Never>?

    /// Outside a playback, Asterisk reports a key twice if its packets arrive together with those of the previous key,
    /// so silence is played behind a question. It holds up the channel's later commands until it is stopped.
    private var silence = LineSilence()
    private var hasFailed = false
    private var hasApologized = false
    private var digits: [SpokenSentence: String] = [:]
    private var keys = ""
    /// Whether the first of the keys was pressed before the end of a sentence.
    private var hasEarlyKey = false
    /// A # that follows a complete answer by this time is dropped.
    private var hashDeadline = ContinuousClock.now
    private var heard = Heard.nothing

    init(channel: String, of call: String, speech: Speech, in exchange: Exchange) {
        self.channel = channel
        self.exchange = exchange
        self.call = call
        settings = Mutex(speech)
    }

    /// A change applies to the texts that are queued after it.
    nonisolated var speech: Speech {
        get { settings.withLock { $0 } }
        set { settings.withLock { $0 = newValue } }
    }

    func press(_ pressed: String) {
        if keys.isEmpty { hasEarlyKey = false }
        for key in pressed where keys.count < Self.keyLimit {
            if key != "#" || .now > hashDeadline { keys.append(key) }
            hashDeadline = .now
        }
        changes.notify()
    }

    func didFinish(_ id: String, isFailure: Bool) {
        if playback == id {
            playback = nil
            hasFailed = hasFailed || isFailure
        }
        changes.notify()
    }

    func clearKeys() { keys = "" }

    /// Queues a message. Music pauses for it.
    func say(_ message: SpokenMessage) {
        stopTicking()
        let plan = exchange.plans.latest
        let speech = speech
        for sentence in SentenceSplitter(speech, plan, exchange.services.catalogue).sentences(of: message) {
            enqueue { [digit = digits[sentence]] in
                if let digit { digit } else { try await self.sound(of: sentence, speech, in: plan) }
            }
        }
    }

    /// An apology replaces the first sentence that no voice can read.
    private func sound(of sentence: SpokenSentence, _ speech: Speech, in plan: DialPlan) async throws -> String {
        do {
            return try await exchange.sound(of: sentence, speech, in: plan)
        } catch  where sentence.needsSpeechService && !hasApologized && !Task.isCancelled {
            hasApologized = true
            let apology = SpokenSentence(SpokenText.omission, in: speech.spoken, exchange.services.catalogue)
            return try await exchange.sound(of: apology, speech, in: plan)
        }
    }

    func say(_ text: CustomerText) { say(SpokenMessage(text)) }

    /// Queues a document's text: its translation into the call's language, or else the text in the number's language.
    func say(_ text: String, _ translations: Translations?) {
        let speech = speech
        let translated = translations.text(text, in: speech.spoken)
        if translated == text, let builtIn = SpokenText.builtIn(text) { return say(builtIn) }
        say(SpokenMessage(translated, in: translated == text ? speech.standard : speech.spoken))
    }

    /// Speaks a text to its end, and returns whether it could be played.
    func announce(_ text: CustomerText) async throws -> Bool {
        try await finishSpeaking()
        hasFailed = false
        say(text)
        try await finishSpeaking()
        return !hasFailed
    }

    /// Returns when the first of the queued sentences has been spoken.
    func finishSentence() async throws {
        try await changes.wait(upTo: Self.playLimit) { [first = queue.first] in queue.isEmpty || queue.first != first }
    }

    /// Drops the keys that the caller presses during the queued texts and until a pause after them.
    func discardKeys() async throws {
        try await finishSpeaking()
        let deadline = ContinuousClock.now + Self.utteranceLimit
        repeat {
            keys = ""
        } while try await changes.wait(upTo: Self.discardPause, until: { !keys.isEmpty }) && .now < deadline
        keys = ""
    }

    func beep() {
        stopTicking()
        enqueue { [exchange] in exchange.folder.path(.music, "beep") }
    }

    /// Makes the sounds of all digits, so that neither files nor a speech server show which of them a card has.
    func prepareDigits() async throws {
        let speech = speech
        for digit in (0...9).map({ SpokenSentence("\($0)", in: speech.spoken) }) {
            digits[digit] = try await exchange.speaker.sound(of: digit, speech, in: exchange.plans.latest)
        }
    }

    func finishSpeaking() async throws { try await changes.wait(upTo: Self.playLimit) { player == nil } }

    /// Sets the class of music that plays between texts; nil is silence.
    func play(music name: String?) async {
        stopTicking()
        guard name != music else { return }
        music = name
        if player == nil || name == nil { await applyMusic() }
    }

    /// Ends the silence and the music, also that from before a restart.
    func stopMusic() async {
        stopTicking()
        music = nil
        silence.isWanted = false
        await applyMusic()
    }

    /// Drops what is queued, and stops what is playing.
    func interrupt() async {
        stopTicking()
        for sound in queue { sound.cancel() }
        queue = []
        if let playback { try? await exchange.ari.stopPlayback(playback) }
        playback = nil
        changes.notify()
        await player?.value
    }

    /// Returns the caller's keys; nil if there is none within `seconds` after the last queued text.
    /// - Parameter pause: the silence between two keys that ends the answer.
    func keys(upTo count: Int, seconds: Int, pause: Duration = CallerLine.keyPause) async throws -> String? {
        heard = .nothing
        guard try await awaitInput(seconds: seconds) else { return nil }
        await interrupt()
        return try await collectKeys(upTo: count, pause: pause)
    }

    func listen(_ listening: Listening) async throws -> FlowInput {
        var speech = speech
        speech.chosen = listening.language ?? speech.chosen
        let recognizer = SpeechRecognizer(exchange: exchange, call: call, speech: speech)
        let canHear = listening.acceptsSpeech ? await recognizer.provider() != nil : false
        if listening.needsSpeech, !canHear {
            return .unheard("The phone number has no provider with a transcription model.")
        }
        while true {
            if let input = try await answer(listening, heardBy: canHear ? recognizer : nil) { return input }
        }
    }

    /// Returns nil after a key or words that are too early to be a consent. The question then continues.
    private func answer(_ listening: Listening, heardBy recognizer: SpeechRecognizer?) async throws -> FlowInput? {
        heard = .nothing
        let hearing = recognizer.map { own in Task { await hear(with: own, isNeeded: listening.needsSpeech) } }
        defer { hearing?.cancel() }
        guard try await awaitInput(seconds: listening.seconds) else { return .silence }
        let isEarly = listening.needsWholeQuestion && (!queue.isEmpty || (hasEarlyKey && !keys.isEmpty))
        if !isEarly { await interrupt() }
        try await changes.wait(upTo: Self.utteranceLimit) {
            if case .speaking = heard { !keys.isEmpty } else { true }
        }
        hearing?.cancel()
        if isEarly, !keys.isEmpty {
            keys = ""
            return nil
        }
        guard keys.isEmpty else {
            return .message(listening.answer(ofKeys: try await collectKeys(upTo: listening.maximumKeys)))
        }
        guard case .utterance(let samples) = heard, let recognizer else {
            return .unheard("The caller's audio did not arrive.")
        }
        startTicking()
        do {
            let text = try await recognizer.text(of: samples, expected: listening.expected)
            guard isEarly else { return .message(text) }
            // A caller who has talked over the end of the question hears it again.
            guard listening.mayInterrupt(with: text) else { return queue.isEmpty ? .silence : nil }
            await interrupt()
            return .message(text)
        } catch {
            try Task.checkCancellation()
            return .unheard("The transcription has failed. \(error)")
        }
    }

    private var ticks: String { exchange.folder.path(.music, "waiting") }

    private func startTicking() {
        ticking = Task { [ticks] in
            for _ in 0..<Self.tickLimit {
                try? await Task.sleep(for: Self.tickPause)
                if Task.isCancelled { return }
                if queue.isEmpty { enqueue { ticks } }
            }
        }
    }

    private func stopTicking() { ticking.take()?.cancel() }

    private func hear(with recognizer: SpeechRecognizer, isNeeded: Bool) async {
        do {
            try await recognizer.listen(to: channel, hearing: "in") { await self.take($0) }
        } catch {
            exchange.report("a caller's audio cannot be read", error)
            if !Task.isCancelled, isNeeded { heard = .failed }
            changes.notify()
        }
    }

    private func take(_ event: UtteranceDetector.Event) {
        if Task.isCancelled { return }
        if case .utterance = heard { return }
        heard = if case .ended(let samples) = event { .utterance(samples) } else { .speaking }
        changes.notify()
    }

    /// Waits for a key or the start of speech, also during the question.
    private func awaitInput(seconds: Int) async throws -> Bool {
        var hasInput: Bool { if case .nothing = heard { !keys.isEmpty } else { true } }
        stopTicking()
        silence.isWanted = true
        if player == nil, needsSilence { player = Task { await playQueue() } }
        changes.notify()
        try await changes.wait(upTo: Self.playLimit) { player == nil || hasInput }
        return try await changes.wait(upTo: .seconds(seconds)) { hasInput }
    }

    /// A * at the start is an answer of its own.
    private func collectKeys(upTo count: Int, pause: Duration = CallerLine.keyPause) async throws -> String {
        var answer = ""
        while answer.count < count, answer != "*" {
            guard try await changes.wait(upTo: pause, until: { !keys.isEmpty }) else { return answer }
            let key = keys.removeFirst()
            if key == "#" { return answer }
            answer.append(key)
        }
        if keys.first == "#" { keys.removeFirst() } else if keys.isEmpty { hashDeadline = .now + .seconds(1) }
        return answer
    }

    private func enqueue(_ make: @escaping @Sendable () async throws -> String) {
        let sound = Task { [earlier = queue.last, exchange] () -> String? in
            _ = await earlier?.value
            do {
                try Task.checkCancellation()
                return try await make()
            } catch {
                exchange.report("a prompt cannot be spoken", error)
                return nil
            }
        }
        queue.append(sound)
        if player == nil { player = Task { await playQueue() } }
        Task {
            _ = await sound.value
            ready.insert(sound)
            changes.notify()
        }
    }

    private func playQueue() async {
        var hasPlayed = false
        while !queue.isEmpty || needsSilence {
            guard let next = queue.first else {
                await startSilence()
                continue
            }
            let isReady = try? await changes.wait(upTo: Self.tickPause) { ready.contains(next) || queue.first != next }
            guard queue.first == next else { continue }
            if isReady == false {
                // Music continues until the first playback.
                if music == nil || hasPlayed { _ = await play(ticks, for: next) }
                continue
            }
            hasPlayed = true
            let isPlayed = if let path = await next.value { await play(path, for: next) } else { false }
            if queue.first == next {
                hasFailed = hasFailed || !isPlayed
                hasEarlyKey = !keys.isEmpty
                queue.removeFirst()
                changes.notify()
            }
        }
        player = nil
        playback = nil
        ready = []
        if music != nil { await applyMusic() }
        changes.notify()
    }

    /// Returns false if Asterisk refuses the sound.
    private func play(_ path: String, for sound: Task<String?, Never>) async -> Bool {
        let id = Signer.randomID()
        playback = id
        guard
            (try? await exchange.ari.send("POST", "channels/\(channel)/play/\(id)", ["media": "sound:\(path)"])) != nil
        else { return false }
        await stopSilence()
        repeat {
            if needsSilence { await startSilence() }
        } while (try? await changes.wait(upTo: Self.playLimit) { playback != id || needsSilence }) == true
            && playback == id
        // An interruption can have overtaken the start.
        if queue.first != sound { try? await exchange.ari.stopPlayback(id) }
        return true
    }

    private var needsSilence: Bool { silence.isWanted && silence.playback == nil && music == nil }

    private func startSilence() async {
        let id = silence.start(on: call)
        let media = Array(repeating: "sound:\(exchange.folder.path(.music, "silence"))", count: 6).joined(
            separator: ",")
        try? await exchange.ari.sendIfPresent("POST", "channels/\(channel)/play/\(id)", ["media": media])
        // A stop can have overtaken the start.
        if silence.playback != id { try? await exchange.ari.stopPlayback(id) }
    }

    private func stopSilence() async {
        guard let id = silence.playback.take() else { return }
        try? await exchange.ari.stopPlayback(id)
    }

    /// A playback ends Asterisk's music, so it is started again after each.
    private func applyMusic(retries: Int = 5) async {
        await stopSilence()
        do {
            try await exchange.ari.sendIfPresent(
                music == nil ? "DELETE" : "POST", "channels/\(channel)/moh", music.map { ["mohClass": $0] } ?? [:])
        } catch {
            guard retries > 0 else { return exchange.report("a caller's music cannot be changed", error) }
            Task {
                try await Task.sleep(for: .milliseconds(500))
                if player == nil { await applyMusic(retries: retries - 1) }
            }
        }
    }
}

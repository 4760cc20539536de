import AppCore
import Database
import Foundation
import LanguageModels
import Messaging
import PhoneAudio
import Recordings
import TandemSDK
import TextAnalysis

/// Makes an interaction's transcript, finds its sentiment and topics, and indexes it.
struct Analysis {
    private static let (lineLimit, lineLength, textLimit) = (2_000, 8_000, 400_000)
    private static let requestSeconds = 120
    /// The most phrases that the model is told to expect.
    private static let hintLimit = 30
    /// A live line is stored after its pause, and a word takes about this long to say.
    private static let (livePause, wordSeconds) = (1.0, 0.35)

    let stores: QualityStores
    private var services: Services { stores.services }

    /// Returns why a recording could not be transcribed. What is known is stored anyway.
    func update(_ interaction: QualityInteraction, _ conversation: Conversation) async throws -> String? {
        let program = try await TopicProgram.applying(to: interaction, stores)
        var topics: [String: Topic] = [:]
        for id in program?.topics ?? [] { topics[id] = try await stores.topics.document(id) }
        var transcript = try await Transcript.read(interaction.id, in: services.database)
        transcript.lines.removeAll { $0.recording == nil }
        var problem: String?
        if interaction.isSpoken, let program, let provider = try await stores.providers.document(program.provider ?? "")
        {
            let hints = Array(topics.sorted { $0.key < $1.key }.flatMap(\.value.phrases).prefix(Self.hintLimit))
            do {
                for recording in try await RecordingStore(services).recordings(where: interaction.owns)
                where !transcript.recordings.contains(recording.id) && !recording.isArchived {
                    transcript.lines += try await transcribe(recording, of: conversation) {
                        try await ModelClient(provider, outbound: services.outbound, seconds: Self.requestSeconds)
                            .transcribe(
                                wav: WAV.file(of: $0), language: String(program.language.prefix(2)), expected: hints)
                    }
                    transcript.recordings.append(recording.id)
                }
            } catch let failure as ModelClient.Failure {
                problem = "The transcription has failed. \(failure)"
            }
        }
        if interaction.isSpoken, transcript.lines.isEmpty {
            transcript.lines = try await SpokenMessages(services).messages(in: conversation.id).map {
                line($0, isSpoken: true)
            }
        }
        transcript.lines += try await conversation.messages(
            from: interaction.startedAt - 0.001, to: interaction.endedAt, stores
        ).map { line($0, isSpoken: false) }
        var size = 0
        transcript.lines = transcript.lines.sorted { $0.time < $1.time }.prefix(Self.lineLimit).prefix {
            size += $0.text.utf8.count
            return size <= Self.textLimit
        }.map(\.self)
        try await store(transcript, topics: topics, of: interaction.id)
        return problem
    }

    private func store(_ given: Transcript, topics: [String: Topic], of id: Int) async throws {
        var transcript = given
        let (sentiment, sentences) = (transcript.assessSentiment(), Sentence.all(in: given.lines))
        let found = topics.mapValues { $0.lines(in: sentences) }.filter { !$0.value.isEmpty }
        for index in transcript.lines.indices {
            transcript.lines[index].topics = found.filter { $0.value.contains(index) }.keys.sorted()
        }
        let entry = SearchEntry(transcript.lines, interaction: id)
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                UPDATE quality_interactions SET sentiment = \(sentiment.score), trend = \(sentiment.trend), topics = \(found.keys.sorted())
                WHERE id = \(id) AND storage <> 'deleted' RETURNING 1
                """)
            guard !rows.isEmpty, !transcript.lines.isEmpty || !transcript.recordings.isEmpty else { return }
            try await transaction.query(
                """
                INSERT INTO quality_transcripts
                VALUES (\(id), \(String(decoding: TandemJSON.encode(transcript), as: UTF8.self)), \(entry.customerWords), \(entry.agentWords), \(entry.terms))
                ON CONFLICT (interaction) DO UPDATE SET transcript = excluded.transcript, customer_words = excluded.customer_words,
                    agent_words = excluded.agent_words, terms = excluded.terms
                """)
        }
    }

    private func line(_ message: Message, isSpoken: Bool) -> TranscriptLine {
        let text = Masking.masked(Words.cleaned(message.text, limit: Self.lineLength))
        let delay = isSpoken ? Self.livePause + Self.wordSeconds * Double(Words.of(text).count) : 0
        return TranscriptLine(
            .init(rawValue: message.from) ?? .system, agent: message.agent, time: message.time - delay, text: text)
    }

    /// Each side has its own track, so the speaker is certain.
    private func transcribe(
        _ recording: StoredRecording, of conversation: Conversation, with model: ([Int16]) async throws -> String
    ) async throws -> [TranscriptLine] {
        var lines: [TranscriptLine] = []
        for (index, track) in try await RecordingStore(services).tracks(of: recording).enumerated() {
            var masking = SpokenMasking()
            for (offset, samples) in UtteranceDetector.utterances(in: track) {
                let text = masking.masked(Words.cleaned(Words.spoken(try await model(samples)), limit: Self.lineLength))
                guard !text.isEmpty else { continue }
                let time = recording.startedAt + Double(offset) / Double(WAV.rate)
                let agent = conversation.segments.last {
                    $0.role == "owner" && $0.connectedAt ?? .distantFuture <= time + 1
                }?.agent
                var line = TranscriptLine(
                    index == 0 ? .customer : .agent, agent: index == 0 ? nil : agent, time: time, text: text)
                line.recording = recording.id
                lines.append(line)
            }
        }
        return lines
    }
}

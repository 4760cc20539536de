import Accounts
import AppCore
import Database
import Foundation
import JSONDocuments
import LanguageModels
import Mail
import PhoneSetup
import TextAnalysis

/// How users' voicemail is transcribed, announced and kept.
struct VoicemailPolicy: ConfigurationKind {
    static let info = KindInfo(
        path: "voicemail-policies", title: "Voicemail policies", singular: "voicemail policy",
        description: "Transcription, mail and retention of users' voicemail and recordings.", read: .readTelephony,
        write: .manageTelephony)
    static let standardDays = 90
    static let rules = [
        "name": FieldRule(.text(1...200)),
        "provider": FieldRule(
            .identifier, title: "Model provider", note: "Transcribes the messages.", references: "model-providers"),
        "mailbox": FieldRule(.identifier, note: "Sends the mail about a new message.", references: "mailboxes"),
        "mailsTranscript": FieldRule(title: "Put the transcript into the mail", standard: true),
        "keepDays": FieldRule(
            .integer(1...3_650), title: "Keep for (days)", note: "Applies to new ones.",
            standard: .integer(Int64(standardDays))),
        "division": FieldRule(
            .identifier, note: "For calls to this division's numbers. The policy without one is for all others."),
    ]

    let name: String
    let provider: String?
    let mailbox: String?
    let mailsTranscript: Bool
    let keepDays: Int
    let division: String?

    static func of(_ division: String?, _ services: Services) async throws -> VoicemailPolicy? {
        let all = try await ConfigurationStore<Self>(services).documents(in: services.database).map(\.document)
        return all.first { $0.division == division } ?? all.first { $0.division == nil }
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await checks.expectDocument("model-providers", provider, at: "/provider")
        try await checks.expectDocument("mailboxes", mailbox, at: "/mailbox")
        return checks.problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new,
            let other = try await ConfigurationStore<Self>(services).documents(in: transaction)
                .first(where: { $0.id != id && $0.document.division == new.division })
        else { return }
        throw Problem.invalid("/division", "already has the voicemail policy \"\(other.id)\"")
    }
}

/// Transcribes a voicemail and sends its mail. The mail waits briefly for the transcript.
struct VoicemailJobs: Sendable {
    static let page = "/calls/voicemail"
    private static let (transcribeName, mailName) = ("voicemail.transcribe", "voicemail.mail")
    private static let transcriptWait: TimeInterval = 6

    let recordings: PersonalRecordings

    private var services: Services { recordings.services }

    var kinds: [JobKind] {
        [
            JobKind(Self.transcribeName, .atLeastOnce(attempts: 8), ownSlots: 2, timeLimit: 150) {
                try await transcribe($0.key)
            },
            JobKind(Self.mailName, .atLeastOnce(attempts: 12), ownSlots: 2, timeLimit: 90) { try await mail($0.key) },
        ]
    }

    func schedule(_ id: String, in transaction: Transaction) async throws {
        try await services.jobs.schedule(Self.transcribeName, key: id, at: services.now, in: transaction)
        try await services.jobs.schedule(
            Self.mailName, key: id, at: services.now + Self.transcriptWait, in: transaction)
    }

    private func find(_ id: String) async throws -> (row: Row, policy: VoicemailPolicy)? {
        guard let row = try await services.database.query("SELECT * FROM personal_recordings WHERE id = \(id)").first
        else { return nil }
        return try await VoicemailPolicy.of(row.optional("division"), services).map { (row, $0) }
    }

    private func transcribe(_ id: String) async throws -> JobKind.Outcome {
        guard let (row, policy) = try await find(id) else { return .done }
        if let provider = try await ConfigurationStore<ModelProvider>(services).document(
            policy.provider, usableIn: policy.division),
            provider.transcriptionModel != nil
        {
            let text = try await ModelClient(provider, services, seconds: 120)
                .transcribe(
                    wav: recordings.wav(of: row), language: String(row.get("language", as: String.self).prefix(2)))
            var masking = SpokenMasking()
            try await services.database.query(
                "UPDATE personal_recordings SET transcript = \(masking.masked(Words.spoken(text))) WHERE id = \(id)")
            services.hub.publish(PersonalRecordings.signal(for: try row.get("user_id")))
        }
        try await services.jobs.schedule(Self.mailName, key: id, at: services.now)
        return .done
    }

    private func mail(_ id: String) async throws -> JobKind.Outcome {
        guard let (row, policy) = try await find(id), let mailbox = policy.mailbox, try !row.get("is_mailed") else {
            return .done
        }
        let (message, user) = (try PersonalRecording(row), try row.get("user_id", as: String.self))
        let profile = try await ConfigurationStore<StaffProfile>(services).documents(
            where: "user", in: [user], services.database
        ).first?.document
        guard profile?.calls.mailsVoicemail != false,
            let member = try await StaffMember.read([user], in: services.database)[user],
            let address = profile?.email ?? member.email
        else { return .done }
        let caller = message.name ?? message.number ?? "a withheld number"
        let paragraphs = [
            "You have a voicemail of \(Int(message.seconds)) seconds from \(caller).",
            policy.mailsTranscript ? message.transcript.flatMap { $0.isEmpty ? nil : "Transcript: \($0)" } : nil,
            "Listen to it: \(services.settings.baseURL)\(Self.page)",
        ]
        try await StaffMail.send(
            paragraphs.compactMap(\.self).joined(separator: "\n\n"), subject: "Voicemail from \(caller)", to: address,
            from: mailbox,
            id: "voicemail-\(id)", services)
        try await services.database.query("UPDATE personal_recordings SET is_mailed = true WHERE id = \(id)")
        return .done
    }
}

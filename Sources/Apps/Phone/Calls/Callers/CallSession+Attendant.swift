import Accounts
import CallControl
import FlowEngine
import Foundation
import NIOPosix
import PhoneSetup
import Recordings

/// The attendant and users' voicemail.
extension CallSession {
    private static let choiceLimit = 5
    private static let voicemailSeconds = 180
    /// Speech models take a short hint.
    private static let hintLimit = 40

    /// Returns the number of the person whom the caller wants, or else the operator's.
    func ask(_ attendant: Attendant, on line: CallerLine) async throws -> String {
        let people = try await people(for: attendant)
        let matcher = NameMatcher(people.mapValues { [$0.name] + $0.spokenNames })
        var listening = Listening(maximumKeys: 8)
        listening.acceptsSpeech = true
        if people.count <= Self.hintLimit { listening.expected = people.values.map { $0.name }.sorted() }
        for attempt in 1...attendant.attempts {
            await line.say(attendant.question)
            if case .message(let answer) = try await line.listen(listening) {
                if answer == "0" || answer.lowercased().contains("operator") { break }
                var found = people.values.filter { $0.number == answer }
                if case .group = exchange.plans.latest.destination(of: answer, from: nil) { return answer }
                if found.isEmpty {
                    found = try await NIOThreadPool.singleton.runIfActive { matcher.matches(of: answer) }.compactMap {
                        people[$0]
                    }
                }
                if let person = try await choose(among: found, on: line) {
                    await line.say("Connecting you to \(person.name).")
                    return person.number
                }
            }
            if attempt < attendant.attempts { await line.say("Sorry, I could not find that person.") }
        }
        await line.say("Connecting you to the operator.")
        return attendant.operatorNumber
    }

    /// Records a message for a user. The caller may hang up at any time.
    func takeMessage(for user: String, on line: CallerLine) async throws {
        let plan = exchange.plans.latest
        await line.say(
            plan.handling(of: user).greeting
                ?? "\(plan.staff[user]?.name ?? "This person") is not available. Please leave a message after the tone."
        )
        await line.beep()
        try await line.finishSpeaking()
        await line.clearKeys()
        await line.stopMusic()
        let part = RecordingPart(.voicemail, now: now)
        stored.message = StoredCall.Recording(part: part, owner: owner(user, other: state.customer))

        save()
        for track in part.tracks { try await exchange.recordings.record(line.channel, as: track.name) }
        _ = try await line.keys(upTo: 1, seconds: Self.voicemailSeconds)
    }

    /// Ends the recording of a message, also after a hang-up or a restart.
    func submitMessage() async throws {
        guard let message = stored.message else { return }
        try await exchange.recordings.stop(message.part)
        try exchange.recordings.submit(message.part, for: message.owner)
        if now > message.part.startedAt + 1 { stored.meter.detail.result = .voicemail }
        stored.message = nil
        exchange.request(.recordings)
    }

    func owner(_ user: String, other: Party?) -> RecordingOwner {
        .user(
            .init(
                user: user, otherNumber: other?.shownNumber, otherName: other?.name,
                numbers: state.parties.values.filter { $0.isUp && $0.user == nil }.compactMap(\.number).sorted(),
                division: stored.speech.division,
                language: stored.speech.language))
    }

    private func people(for attendant: Attendant) async throws -> [String: AttendantEntry] {
        let (plan, divisions) = (exchange.plans.latest, [attendant.division ?? "*"])
        let numbers = plan.shortestNumbers
        var people: [String: AttendantEntry] = [:]
        for member in plan.staff.values where plan.lists(member, for: divisions) {
            guard let number = numbers[member.id] else { continue }
            let profile = plan.profiles[member.id]
            people[member.id] = AttendantEntry(
                name: member.name, spokenNames: profile?.spokenNames ?? [],
                department: profile?.department ?? member.department, number: number)
        }
        guard attendant.includesPhoneSystems else { return people }
        // Callers still reach the centre's own users while the database is down.
        let external = try? await exchange.externalDirectory?.entries(for: [attendant.division ?? ""])
        return people.merging(external ?? [:]) { $1 }
    }

    private func choose(among people: [AttendantEntry], on line: CallerLine) async throws -> AttendantEntry? {
        guard (2...Self.choiceLimit).contains(people.count) else { return people.count == 1 ? people[0] : nil }
        for (index, person) in people.enumerated() {
            await line.say("For \(person.name)\(person.department.map { " in \($0)" } ?? ""), press \(index + 1).")
        }
        guard let key = try await line.keys(upTo: 1, seconds: 5).flatMap({ Int($0) }), (1...people.count).contains(key)
        else { return nil }
        return people[key - 1]
    }
}

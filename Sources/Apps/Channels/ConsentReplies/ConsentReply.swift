import Foundation

/// A customer's message, read for what it says about consent.
package struct ConsentReply: Sendable {
    package enum Medium: Sendable {
        case sms, messenger, mail
    }

    package enum Meaning: String, Sendable {
        case ordinary, optOut, doubtful, optIn, help
    }

    private enum Keyword {
        /// `unsubscribe` stands for the keywords that rarely have another meaning, and `cancel` for the rest.
        case stop, unsubscribe, cancel, start, yes, help
    }

    package static let optOutKeywords = ["STOP", "STOPALL", "UNSUBSCRIBE", "END", "QUIT", "CANCEL", "REVOKE", "OPTOUT"]
    package static let optInKeywords = ["START", "UNSTOP"]

    private let medium: Medium
    private let words: Clause
    private let keyword: Keyword?
    private let wording: Wording
    private let hasStopSign: Bool
    private let isQuestion: Bool
    private let subjectRefuses: Bool
    /// Whether the subject has a keyword beside other words, which may be the centre's own.
    private let subjectHasKeyword: Bool
    private let postscriptRefuses: Bool
    private let hasSignature: Bool

    /// - Parameters:
    ///   - text: without quoted history.
    ///   - optOut: the account's further keywords, like `optIn` and `help`.
    package init(
        _ text: String, subject: String? = nil, on medium: Medium, optOut: [String] = [], optIn: [String] = [],
        help: [String] = []
    ) {
        // A mail without a body has its subject as text, which in a reply is the centre's own.
        let parts = MessageParts(text == subject && text.contains(":") ? "" : text, isMail: medium == .mail)
        let own = parts.body
        let clauses = [Clause](reading: own)
        hasStopSign = own.unicodeScalars.contains(where: "🛑⛔🚫🖕📵🔕🤬".unicodeScalars.contains)
        self.medium = medium
        words = Array(clauses.joined())
        keyword = help.contains(text) ? .help : Self.keyword(own, letters: words.joined(), optOut: optOut, optIn: optIn)
        isQuestion = own.contains(where: "?？؟".contains)
        wording = Wording(clauses, isMail: medium == .mail, isQuestion: isQuestion)
        let subjectClauses = [Clause](reading: subject ?? "")
        let heading = Wording(subjectClauses, isMail: true)
        subjectHasKeyword = subjectClauses.joined().contains("unsubscribe") || subjectClauses.last == ["stop"]
        subjectRefuses = heading.kind >= .shortRefusal && heading.isWhole
        hasSignature = !parts.signature.isEmpty
        postscriptRefuses = Wording([Clause](reading: parts.signature), isMail: medium == .mail).kind == .refusal
    }

    package var isKeyword: Bool { keyword != nil }
    /// Whether the message says nothing else that an agent should read.
    package var isWhole: Bool { !hasSignature && (isKeyword || wording.isWhole) }
    /// Whether it plainly refuses calls, as "Don't contact me" does.
    package var refusesCalls: Bool { wording.refusesCalls }
    package var mentionsCalls: Bool { wording.mentionsCalls }
    /// False if the message is ordinary in every situation.
    package var isRelevant: Bool {
        isKeyword || hasStopSign || wording.kind != .ordinary || subjectRefuses || subjectHasKeyword
            || postscriptRefuses
    }

    /// Returns whether the situation's dialog or prompt could change the meaning.
    package func dependsOnDialog(in situation: ConsentSituation) -> Bool {
        var asked = situation
        asked.isInDialog = !situation.answersCampaign
        asked.prompt = words.joined(separator: " ")
        return meaning(in: asked) != meaning(in: situation)
    }

    package func meaning(in situation: ConsentSituation) -> Meaning {
        let meaning = keyword.map { self.meaning(of: $0, in: situation) } ?? meaningOfWording(in: situation)
        guard subjectRefuses || postscriptRefuses, meaning != .optOut else {
            return meaning == .ordinary && subjectHasKeyword && situation.answersCampaign ? .doubtful : meaning
        }
        return wording.core.isEmpty ? .optOut : .doubtful
    }

    private func meaning(of keyword: Keyword, in situation: ConsentSituation) -> Meaning {
        let prompt = [Clause](reading: situation.prompt)
        func mentions(_ clause: Clause) -> Bool { !words.isEmpty && clause.firstRange(of: words) != nil }
        let isOffered = situation.isTap || prompt.map(PhraseSet.instructions.removed).contains(where: mentions)
        // "Reply CANCEL to opt out" gives the word its meaning, even in a dialog.
        let isAdvised =
            !situation.isTap
            && prompt.contains { clause in
                PhraseSet.instructions.ranges(in: clause).contains { mentions(Array(clause[$0])) }
            }
        let isBinding = medium == .sms || isAdvised
        // The one word of a mail that answers no campaign refers to its subject.
        let hasTopic = situation.isInDialog || (medium == .mail && !situation.answersCampaign)
        let isAnswer = !isBinding && (isOffered || hasTopic)
        switch keyword {
        case .stop: return .optOut
        case .unsubscribe: return isOffered && !isBinding ? .doubtful : .optOut
        case .cancel: return isAnswer ? .ordinary : isQuestion && !isBinding ? .doubtful : .optOut
        // The confirmation of an opt-out advises START, and no later message can have asked for it.
        case .start: return !isAnswer || (situation.isOptedOut && !situation.isTap) ? .optIn : .ordinary
        case .yes: return situation.isOptedOut && !isAnswer && medium != .mail ? .optIn : .ordinary
        case .help: return isAnswer ? .ordinary : .help
        }
    }

    private func meaningOfWording(in situation: ConsentSituation) -> Meaning {
        let isAnswer = situation.isTap || situation.isInDialog
        switch hasStopSign ? max(.hint, wording.kind) : wording.kind {
        case .ordinary: return .ordinary
        case .optIn: return situation.isOptedOut && !situation.isTap && !isQuestion ? .optIn : .ordinary
        case .hint:
            let isAboutCampaign = situation.answersCampaign || situation.followsCampaign
            let mayMeanTopic = situation.isTap || (situation.isInDialog && !wording.hasWholeClause)
            return isAboutCampaign && !mayMeanTopic ? .doubtful : .ordinary
        case .doubt: return .doubtful
        case .ambiguousWord: return isAnswer ? .ordinary : situation.answersCampaign ? .optOut : .doubtful
        case .shortRefusal:
            // In a dialog, "Stop it" can mean an order. So can "Please stop" after "Shall I stop the delivery?".
            let prompt = [Clause](reading: situation.prompt).flatMap(PhraseSet.instructions.removed)
            let mayMeanTopic = wording.core.count > 1 || wording.core.contains(where: prompt.contains)
            return situation.isTap || (situation.isInDialog && mayMeanTopic) ? .doubtful : .optOut
        case .refusal: return situation.isInDialog && wording.isVague ? .doubtful : .optOut
        }
    }

    /// An opt-out may have any punctuation, spacing and emoji. The other keywords may not: "Yes?" is no consent.
    private static func keyword(_ text: String, letters: String, optOut: [String], optIn: [String]) -> Keyword? {
        func plain(_ text: String) -> String {
            text.trimmingCharacters(in: .whitespacesAndNewlines.union([".", "!", "\"", "“", "”"])).uppercased()
        }
        let word = plain(text)
        guard !word.isEmpty else { return nil }
        if letters == "stop" { return .stop }
        if ["stopall", "unsubscribe", "optout"].contains(letters) { return .unsubscribe }
        if optOutKeywords.contains(letters.uppercased()) || optOut.map(plain).contains(word) { return .cancel }
        if (optInKeywords + optIn.map(plain)).contains(word) { return .start }
        if !letters.isEmpty, optOut.contains(where: { [Clause](reading: $0).joined().joined() == letters }) {
            return .cancel
        }
        return word == "YES" ? .yes : word == "HELP" || word == "INFO" ? .help : nil
    }
}

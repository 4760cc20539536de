internal import Primitives

/// Removes parts of a transcript for good (docs/decisions/0028-forgetting.md).
extension ConversationTurn {
    /// Shorter sentences are too common to count as quotations.
    private static let shortestQuotation = 12

    mutating func redact(_ command: RedactionCommand) -> ConversationReply {
        switch command {
        case .begin(let part):
            guard part.number.map({ $0 > 0 && $0 <= state.transcript?.count ?? 0 }) ?? true else { return .unknown }
            return add(Redaction(part, at: context.now))
        case .restore(let redaction, let created):
            // A message that the backup lacks is gone, and its number can belong to a new one.
            guard created == state.created, redaction.part.number ?? 0 <= state.transcript?.inherited ?? 0 else {
                return .unknown
            }
            return add(redaction)
        case .copy(let items, let progress, let isLast):
            if let progress, progress == state.transcript?.resealing?.progress { copy(items, isLast: isLast) }
            // Also if it was finished, erased or deleted before, so that the list never waits for ever.
            if state.transcript?.resealing == nil { report(.redactionCopied(state.id)) }
            return take(.view)
        }
    }

    private mutating func add(_ redaction: Redaction) -> ConversationReply {
        guard state.exists, !state.isErased else { return .unknown }
        let known = state.transcript?.redactions ?? []
        let whole = redaction.part.number.map(Redaction.Part.message)
        if !known.contains(where: { $0.part == redaction.part || $0.part == whole }) {
            guard known.count < Redaction.limit else { return .crowded }
            if state.transcript == nil { log(.transcriptBegun(key: context.sealer.newKey())) }
            log(.redacted(.added(redaction, key: whole == nil ? nil : context.sealer.newKey())))
            notice("conversation.redacted", redaction.part.noticeFields)
        }
        if state.transcript?.resealing != nil { report(.redactionBegan(state.id)) }
        return take(.view)
    }

    private mutating func copy(_ items: [Archived], isLast: Bool) {
        guard let transcript = state.transcript, var lowest = transcript.resealing?.progress.lowest else { return }
        for item in items {
            guard let message = transcript.original(in: item.content, by: context.sealer), message.number < lowest,
                let copy = transcript.resealed(message, by: context.sealer)
            else { continue }
            archived.append(copy)
            lowest = message.number
            if transcript.isRedacted(message.number) { removeQuotations(of: message) }
        }
        if isLast {
            log(.redacted(.finished))
        } else if !archived.isEmpty {
            log(.redacted(.copied(from: lowest)))
        }
    }

    /// Wrap-up notes often begin as a summary that quotes the messages. A mail's subject is part of its first message.
    private mutating func removeQuotations(of message: PostedMessage) {
        guard message.content.text != Redaction.placeholder, let work = state.work else { return }
        let sentences = [message.content.text, Self.withoutMarkup(message.content.text)].flatMap(Self.sentences)
        func without(_ text: String) -> String {
            sentences.reduce(text) { $0.replacing($1, with: Redaction.placeholder) }
        }
        for segment in state.segments {
            guard let notes = segment.notes, without(notes) != notes else { continue }
            log(.wrapUpSet(segment.id, code: segment.code, notes: without(notes), byDefault: segment.codeByDefault))
        }
        let attributes = work.attributes.map { attribute in
            let isSubject = attribute.name == "subject" && work.media == .email && message.number == 1
            // A flow can have stored the whole message as an answer.
            let isAnswer = attribute.value == message.content.text && attribute.value.contains(where: \.isNumber)
            return Attribute(attribute.name, isSubject || isAnswer ? Redaction.placeholder : without(attribute.value))
        }
        if attributes != work.attributes { log(.attributesSet(attributes)) }
    }

    /// A summary quotes a reply without the Markdown markers at the edges of its words.
    private static func withoutMarkup(_ text: String) -> String {
        let words = text.replacing("](", with: " (").replacing("**", with: "").replacing("~~", with: "~")
            .replacing("\n", with: " \n ").split(separator: " ", omittingEmptySubsequences: false)
        return words.map { word in
            let isContent: (Character) -> Bool = { $0.isLetter || $0.isNumber }
            guard let first = word.firstIndex(where: isContent), let last = word.lastIndex(where: isContent) else {
                return String(word)
            }
            let isKept: (Character) -> Bool = { !"*_`[".contains($0) }
            return String(word[..<first].filter(isKept) + word[first..<last] + word[last...].filter(isKept))
        }.joined(separator: " ").replacing(" \n ", with: "\n")
    }

    private static func sentences(of text: String) -> [Substring] {
        var sentences: [Substring] = []
        for line in text.split(whereSeparator: \.isNewline) {
            var start = line.startIndex
            for word in line.split(separator: " ") {
                guard word.endIndex == line.endIndex || word.last.map(".!?".contains) == true else { continue }
                let sentence = line[start..<word.endIndex].drop(while: \.isWhitespace)
                sentences.append(sentence.last.map(".!?".contains) == true ? sentence.dropLast() : sentence)
                start = word.endIndex
            }
            sentences.append(line[start...].split(separator: " ").joined(separator: " ")[...])
        }
        return sentences.filter { $0.count >= shortestQuotation }
    }

    private mutating func report(_ command: ErasureCommand) {
        outgoing.append(.logged(command, to: ErasureState.id.key))
    }
}

extension ConversationEvent {
    var outdatesCachedReplies: Bool {
        switch self {
        case .erased, .redacted(.finished): true
        default: false
        }
    }
}

extension ConversationState {
    /// A cached view has the attributes, notes and transcript key of its time, so a redaction replaces it with the
    /// current one. The other replies must stay: without them, a retry would post its message again.
    public var replyRevision: ((ConversationReply) -> ConversationReply)? {
        guard let work, !isErased else { return nil }
        let current = ConversationView(self, work: work)
        return { reply in
            switch reply {
            case .created(_, let isNew): .created(current, isNew: isNew)
            case .view: .view(current)
            default: reply
            }
        }
    }
}

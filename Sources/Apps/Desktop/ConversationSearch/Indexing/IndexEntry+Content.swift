import AppCore
import Foundation
import TandemSDK

extension IndexEntry {
    /// Everything that was read about a conversation.
    struct Content: Sendable {
        typealias Text = (time: Date, passage: Passage)

        let conversation: Conversation
        /// The header of the stored entry, if only the messages after it were read.
        let continued: EntryHeader?
        /// Those that fit into an entry, oldest first.
        var messages: [Message]
        let lastNumber: Int
        let hasGap: Bool
        /// Whether older messages did not fit.
        let isCut: Bool
        /// The numbers of the messages that the customer has replaced or deleted.
        var withdrawn: [Int] = []
        /// The texts that other features store.
        var texts: [Text] = []
        var labels: [String] = []
        /// The linked record, and then the one that it is merged into.
        var customers: [CustomerRecord] = []

        /// - Parameter read: the cluster's response for the newest ``IndexEntry/messageLimit`` messages.
        init(_ conversation: Conversation, messages read: MessageList, after continued: EntryHeader?) {
            let total = conversation.messageCount ?? 0
            let isFull = read.items.count == IndexEntry.messageLimit
            self.conversation = conversation
            self.continued = continued
            messages = IndexEntry.newest(of: read.items) { $0.text }
            lastNumber = read.items.last?.number ?? continued?.lastNumber ?? 0
            // Messages that have expired are missing too, but are not lost.
            hasGap = !read.unreadable.isEmpty && !isFull && read.items.count < total
            isCut = messages.count < read.items.count || (isFull && total > IndexEntry.messageLimit)
        }

        var state: State { State(rawValue: conversation.state) ?? .open }
        var agents: [String] { conversation.segments.filter { $0.connectedAt != nil }.map(\.agent) }
        var channel: String? {
            conversation.attributes["channel"].flatMap { $0.fits(pattern: "[A-Za-z-]{1,32}") ? $0 : nil }
        }

        /// The messages.
        var writtenTexts: [Text] {
            messages.map { message in
                let cards: [String] = (message.cards ?? []).flatMap { [$0.title, $0.text].compactMap(\.self) }
                let text = ([message.text] + cards + message.attachments.map(\.name)).joined(separator: "\n")
                let kind: Passage.Kind =
                    message.isFromThirdParty ? .thirdParty : .init(rawValue: message.from) ?? .system
                return (time: message.time, passage: Passage(kind: kind, text: text))
            }
        }

        /// The notes, summaries and spoken lines.
        var otherTexts: [Text] {
            let wrapUps: [Text] = conversation.segments.compactMap { segment in
                segment.notes.map { (time: segment.endedAt ?? .distantFuture, passage: Passage(kind: .note, text: $0)) }
            }
            return texts.filter { $0.passage.kind != .subject } + wrapUps
        }

        mutating func removeMessages(before time: Date) { messages.removeAll { $0.time < time } }
    }
}

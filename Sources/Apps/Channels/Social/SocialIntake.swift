import Alerts
import AppCore
import Channels
import Database
import Foundation
import MessageStore

/// The entry for everything that a social network's adapter receives.
package struct SocialIntake: Sendable {
    let context: ChannelContext

    package init(_ context: ChannelContext) { self.context = context }

    /// Applies listening rules and subscriptions, and routes the post if it needs an agent. It is safe to repeat.
    package func receive(_ received: SocialPost) async throws {
        guard received.message.relation?.isMark != true else {
            try await context.receive(received.message)
            return
        }
        let now = context.services.now
        var post = received
        post.message.resolveEdit()
        post.time = min(post.time, now)
        if post.message.visibility == .public { post.message = try await post.message.masked(context.services) }
        if let thread = try await continuedThread(of: post) {
            post.message.threadKey = thread
            post.isAddressed = true
        }
        let rules = try await rules()
        let verdict = rules.verdict(on: post, scored: post.sentiment(), now: now)
        let files = post.message.files.compactMap { if case .stored(let file) = $0 { file.id } else { nil } }
        guard post.isAddressed || !verdict.topics.isEmpty || !files.isEmpty else { return }
        let isCounted = post.message.visibility == .public && !verdict.topics.isEmpty
        var awaitsModel = verdict.score.source == .lexicon && (isCounted || rules.escalatesBySentiment)
        if awaitsModel {
            awaitsModel = try await RuleStore.shared(context.services).scorer.hasModel(in: context.account.division)
        }

        try await context.services.database.transaction { transaction in
            let store = PostStore(post, context, in: transaction)
            // Before the post's row, as the scoring job and an erasure lock them in this order.
            if awaitsModel, let store { try await UnscoredPost.lock(store.key, in: transaction) }
            let isNew = try await store?.add(verdict) ?? false
            var isRouted = false
            if post.isAddressed || (verdict.isEscalated && isNew) {
                isRouted = try await route(post, by: verdict, in: transaction)
            } else if !files.isEmpty {
                // Listening keeps no files, and an erasure would not find them.
                try await Attachments(context.services).deleteUnused(ids: files, in: transaction)
            }
            guard awaitsModel, isRouted || isNew || (post.isEdit && isCounted) else { return }
            try await UnscoredPost(post, isRouted: isRouted, mayEscalate: isRouted || isNew, receivedAt: now)
                .add(under: store?.key, context, in: transaction)
        }
    }

    /// Returns false for a post that the account has received before.
    func route(_ post: SocialPost, by verdict: RuleSet.Verdict, in transaction: Transaction) async throws -> Bool {
        var message = post.message
        message.route = verdict.route
        message.route?.subscriber = try await SocialSubscription.agent(for: message.from, context, in: transaction)
        message.details["sentiment"] = verdict.score.sentiment.rawValue
        // An author who has not written to the centre gets no automatic response, unless the rule names a flow.
        if !post.isAddressed, verdict.route.flow == nil { message.allowsAutomaticResponse = false }
        guard try await context.receive(message, in: transaction) else { return false }
        try await PostStore(post, context, in: transaction)?.markRouted()
        return true
    }

    /// Returns the words and phrases that the account's active ingestion rules listen for.
    package func searchTerms() async throws -> [String] {
        var seen: Set<String> = []
        return try await rules().ingestion.flatMap(\.keywords).compactMap(\.nonBlank)
            .filter { seen.insert($0.lowercased()).inserted }
    }

    /// Tells the authors of rules that a search has found more posts than can be read.
    package func reportSkippedResults(of query: String) async throws {
        let key = "\(Social.name)/\(context.key)/\(query.digest.prefix(16))"
        try await context.services.database.transaction { transaction in
            try await AlertInbox(context.services).count(1, under: key, in: transaction) { total in
                Alert(
                    key: key, severity: .warning, title: "\(context.account.name) has skipped search results",
                    detail: "The search for \(query) found too many posts \(total == 1 ? "once" : "\(total) times"). "
                        + "Skipped posts are not counted or escalated. Use narrower keywords, or poll more often.",
                    link: "/admin/\(SocialIngestionRule.info.path)",
                    audience: .permission(.manageListening, division: context.account.division))
            }
        }
    }

    func rules() async throws -> RuleSet {
        try await RuleStore.shared(context.services).current().limited(to: context)
    }

    /// Returns the thread of the post's parent if it is the author's own. A bystander's reply must not join it.
    private func continuedThread(of post: SocialPost) async throws -> String? {
        guard let parent = post.parent, let key = try await context.threadKey(referredToBy: [parent]) else {
            return nil
        }
        if key == post.threadKey { return key }
        guard let conversation = try await context.conversation(ofThread: key) else { return nil }
        let known = try await ChannelConversation.among([conversation], in: context.services.database)
        return known.first?.thread.address == post.message.from ? key : nil
    }
}

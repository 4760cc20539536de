import Cluster
import ContactCentre
import Primitives
import Routing

extension RedactionRoutes {
    /// Hides the passages of later messages that quote this one. It runs first, while the text can still be read.
    static func redactQuotations(of number: UInt64, in view: ConversationView, _ services: APIServices) async throws {
        let reader = TranscriptReader(view, services.node)
        guard view.transcript?.isRedacted(number) == false, let quoted = try await reader.message(number) else {
            return
        }
        let quotations = Quotations(of: quoted.content.text)
        var spans: [Redaction.Part] = []
        var cursor: ArchiveList.Cursor? = .start
        while let start = cursor {
            var budget = TranscriptReader.Budget(messages: 200, bytes: 1 << 20)
            let page = try await reader.page(from: start, after: number, in: &budget)
            for message in page.messages where view.transcript?.isRedacted(message.number) == false {
                spans += quotations.spans(in: message)
            }
            cursor = page.next
        }
        guard spans.count + (view.transcript?.redactions.count ?? 0) < Redaction.limit else {
            throw Redactor.Refusal.tooMany
        }
        try await Redactor(services.system).hide(spans, of: view.id)
    }
}

import AppCore

/// The page that the agent sees.
struct ScriptView: APIModel {
    static let rules = ["quote": FieldRule(note: "The payment of the pressed button, for the agent to confirm.")]

    let script: String
    let name: String
    let page: String
    let title: String
    let canGoBack: Bool
    let blocks: [ScriptViewBlock]
    let quote: PaymentQuote?

    init(_ run: ScriptRun, quote: PaymentQuote? = nil) {
        self.quote = quote
        let (shown, (texts, scope)) = (run.page, run.evaluate())
        script = run.id
        name = run.script.name
        page = shown.id
        title = shown.title
        canGoBack = !run.trail.isEmpty
        blocks = shown.blocks.enumerated().compactMap { index, block in
            guard ScriptRun.shows(block, scope) else { return nil }
            var view = ScriptViewBlock(
                index: index, type: block.type, name: block.name, label: block.label, input: block.input,
                hint: block.hint,
                options: block.options, required: block.required, sensitive: block.sensitive, page: block.page)
            switch block.type {
            case .text, .notice, .data:
                do { view.text = try scope.sentence(block.text ?? "") } catch {
                    view.error = "This text cannot be shown: \(error)."
                }
            case .link:
                view.url = block.url.flatMap(scope.url)
                if view.url == nil { return nil }
            case .field:
                view.text = texts[block.key]
                if let text = view.text, !text.isEmpty { view.error = block.error(of: text, scope) }
            case .button:
                let call = run.call(of: block)
                view.calls = call?.number
                view.status = call?.status(at: run.now)
                view.needsConfirmation = call?.needsConfirmation
                view.error = call?.failure
                view.isPayment = block.payment.map { _ in true }
                view.paymentResult = call?.paymentResult
            }
            return view
        }
    }
}

struct ScriptViewBlock: APIModel {
    static let rules = [
        "index": FieldRule(note: "The position on the page, counting hidden blocks."),
        "text": FieldRule(note: "The rendered text, or a field's value."),
    ]

    let index: Int
    let type: ScriptBlock.Kind
    let name: String?
    let label: String?
    let input: ScriptBlock.Input?
    let hint: String?
    let options: [String]?
    let required: Bool?
    let sensitive: Bool?
    let page: String?
    var text: String?
    var url: String?
    var error: String?
    var calls: Int?
    var status: ScriptCall.Status?
    var needsConfirmation: Bool?
    var isPayment: Bool?
    var paymentResult: String?
}

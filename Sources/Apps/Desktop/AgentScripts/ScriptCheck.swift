import AppCore
import DataActions
import Expressions
import JSONDocuments

/// Finds all mistakes of a script that its schema cannot express.
struct ScriptCheck {
    private static let blockLimit = 300

    private(set) var problems: [FieldProblem] = []
    /// The expressions and templates that always fail.
    private(set) var typeProblems: [FieldProblem] = []
    private let script: AgentScript
    private let contracts: [String: DataActionContract]
    private let terms: [String: PaymentTerms]
    private var sources = SourceCheck()
    private var names: Set<String> = []

    init(_ script: AgentScript, contracts: [String: DataActionContract], terms: [String: PaymentTerms]) {
        self.script = script
        self.contracts = contracts
        self.terms = terms
        declareVariables()
        if script.name.allSatisfy(\.isWhitespace) { report("/name", "is required") }
        if script.blocks.count > Self.blockLimit {
            report("/pages", "must have at most \(Self.blockLimit) blocks in all")
        }
        let reachable = reachablePages
        for (index, page) in script.pages.enumerated() {
            let at = "/pages/\(index)"
            if page.title.allSatisfy(\.isWhitespace) { report("\(at)/title", "is required") }
            if script.pages[..<index].contains(where: { $0.id == page.id }) { report("\(at)/id", "is used twice") }
            if !reachable.contains(page.id) { report(at, "cannot be reached by buttons from the first page") }
            for (position, block) in page.blocks.enumerated() { check(block, on: page, at: "\(at)/blocks/\(position)") }
        }
    }

    private static func members(of type: ScriptBlock.Kind) -> (required: [String], optional: [String]) {
        switch type {
        case .text, .notice: (["text"], [])
        case .data: (["label", "text"], [])
        case .link: (["label", "url"], [])
        case .field:
            (["name", "label"], ["input", "hint", "options", "initial", "required", "sensitive", "check", "message"])
        case .button: (["name", "label"], ["action", "payment", "inputs", "page", "failurePage", "skipChecks"])
        }
    }

    private var reachablePages: Set<String> {
        var reached: Set = [script.pages[0].id]
        for _ in script.pages {
            for page in script.pages where reached.contains(page.id) {
                reached.formUnion(page.blocks.compactMap(\.page) + page.blocks.compactMap(\.failurePage))
            }
        }
        return reached
    }

    private mutating func report(_ pointer: String, _ detail: String) { problems.append(FieldProblem(pointer, detail)) }

    private mutating func check(
        _ source: String?, as syntax: SourceCheck.Syntax, at pointer: String, in scope: SourceCheck
    ) {
        problems += scope.problems(of: source, as: syntax, at: pointer)
        typeProblems += scope.typeProblems(of: source, as: syntax, at: pointer)
    }

    private mutating func declareVariables() {
        var results: [String: ExpressionType] = [:]
        for block in script.blocks where block.action != nil {
            let outputs = contracts[block.action ?? ""]?.outputs.map {
                ($0.name, ExpressionType(declared: $0.type.rawValue))
            }
            results[block.key] =
                outputs.map { .object(Dictionary($0.map { ($0, $1.or(.string).orNull) }) { $1 }) } ?? .dynamic
        }
        for block in script.blocks where block.payment != nil {
            results[block.key] = .map(of: .string)
            sources.members["results.\(block.key)"] = PaymentOutcome.names
        }
        sources.types["results"] = .object(results)
        sources.types["fields"] = .object(Dictionary(script.fields.map { ($0.key, $0.valueType) }) { $1 })
        sources.members[""]? += ["fields", "results"]
        sources.members["fields"] = script.fields.map(\.key)
        sources.members["results"] = script.blocks.filter { $0.action != nil || $0.payment != nil }.map(\.key)
        for block in script.blocks {
            if block.sensitive == true { sources.sensitive.insert("fields.\(block.key)") }
            guard let outputs = contracts[block.action ?? ""]?.outputs else { continue }
            sources.members["results.\(block.key)"] = outputs.map(\.name)
            sources.sensitive.formUnion(outputs.filter(\.isSensitive).map { "results.\(block.key).\($0.name)" })
        }
    }

    private mutating func check(_ block: ScriptBlock, on page: ScriptPage, at: String) {
        let (required, optional) = Self.members(of: block.type)
        let given = (try? block.json()) ?? [:]
        for name in required where given[name]?.text?.allSatisfy(\.isWhitespace) ?? true {
            report("\(at)/\(name)", "is required")
        }
        let allowed = required + optional + ["type", "when"]
        for name in (given.members ?? []).map(\.name).sorted() where !allowed.contains(name) {
            report("\(at)/\(name)", "does not apply to a block of the type \(block.type.rawValue)")
        }
        if !block.key.isEmpty {
            if !CELExpression.isVariableName(block.key) {
                report("\(at)/name", "must be a name such as orderNumber: letters, digits and _, and no reserved word")
            }
            if !names.insert(block.key).inserted { report("\(at)/name", "is used by another field or button") }
        }
        check(block.when, as: .expression, at: "\(at)/when", in: sources)
        check(block.text, as: .template, at: "\(at)/text", in: sources)
        check(block.url, as: .url, at: "\(at)/url", in: sources)
        if block.type == .field { check(field: block, at: at) }
        if block.type == .button { check(button: block, on: page, at: at) }
    }

    private mutating func check(field: ScriptBlock, at: String) {
        let options = field.options ?? []
        if (field.input == .choice) == options.isEmpty {
            report("\(at)/options", options.isEmpty ? "is required" : "applies only to the input choice")
        }
        if options.contains("") || Set(options).count < options.count {
            report("\(at)/options", "has an empty or repeated option")
        }
        if field.check != nil, (field.message ?? "").isEmpty { report("\(at)/message", "is required with a check") }
        if field.sensitive == true, field.initial != nil {
            report("\(at)/initial", "does not apply to a sensitive field")
        }
        var withValue = sources
        var withoutFields = sources
        withValue.members[""]?.append("value")
        withValue.types["value"] = field.valueType
        withoutFields.members[""]?.removeAll { $0 == "fields" }
        check(field.check, as: .expression, at: "\(at)/check", in: withValue)
        check(field.initial, as: .template, at: "\(at)/initial", in: withoutFields)
    }

    private mutating func check(payment button: ScriptBlock, flow: String, at: String) {
        if button.action != nil { report("\(at)/payment", "cannot be combined with a data action") }
        if terms[flow] == nil {
            report("\(at)/payment", "is no published flow of the script's division with a payment step in one currency")
        }
        for (name, source) in (button.inputs ?? [:]).sorted(by: { $0.key < $1.key }) {
            let pointer = "\(at)/inputs/\(name.pointerEscaped)"
            if terms[flow]?.inputs.contains(name) == false { report(pointer, "is no input of \(flow)") }
            check(source, as: .template, at: pointer, in: sources)
        }
    }

    private mutating func check(button: ScriptBlock, on page: ScriptPage, at: String) {
        for case (let member, let target?) in [("page", button.page), ("failurePage", button.failurePage)] {
            if !script.pages.contains(where: { $0.id == target }) {
                report("\(at)/\(member)", "is no page of this script")
            }
        }
        let inputs = button.inputs ?? [:]
        if let flow = button.payment { return check(payment: button, flow: flow, at: at) }
        guard let action = button.action else {
            if button.page == nil { report("\(at)/page", "is required for a button without a data action") }
            if button.failurePage != nil || !inputs.isEmpty {
                report("\(at)/action", "is required with inputs or a failure page")
            }
            return
        }
        let declared = contracts[action]?.inputs
        if declared == nil { report("\(at)/action", "is no data action that the script's division can use") }
        for input in declared ?? [] where input.isRequired && (inputs[input.name] ?? "").isEmpty {
            report("\(at)/inputs/\(input.name.pointerEscaped)", "is required")
        }
        // A sensitive value is not stored, so only a button on its own page gets it.
        var withSecrets = sources
        withSecrets.sensitive.subtract(page.blocks.map { "fields.\($0.key)" })
        for name in inputs.keys.sorted() {
            let pointer = "\(at)/inputs/\(name.pointerEscaped)"
            if declared?.contains(where: { $0.name == name }) == false { report(pointer, "is no input of \(action)") }
            check(inputs[name], as: .template, at: pointer, in: withSecrets)
        }
    }
}

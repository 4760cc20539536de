import Expressions
import JSONDocuments

/// Variables, templates and messages.
extension Turn {
    mutating func assign(_ value: JSONValue, to name: String, isSensitive: Bool = false) {
        state.frame.variables = state.frame.variables.setting(name, to: value)
        state.setDecision(nil, for: name)
        state.frame.sensitive.remove(name)
        state.frame.needs[name] = []
        if isSensitive { state.frame.sensitive.paths.insert(name) }
    }

    /// Sets the step's `saveAs` variable, if it has one.
    mutating func save(_ value: JSONValue, at step: Step) {
        guard let name = step.fields["saveAs"]?.text else { return }
        assign(value, to: name, isSensitive: step.fields["sensitive"] == true)
    }

    /// Returns a field with its templates evaluated; null if it is absent.
    func value(_ field: String, of step: Step) throws -> JSONValue {
        try evaluate(step.fields[field] ?? .null, at: field, of: step)
    }

    func object(_ field: String, of step: Step) throws -> JSONValue {
        .object(try value(field, of: step).members ?? [])
    }

    /// Returns nil if the field is absent or its text is blank.
    func text(_ field: String, of step: Step) throws -> String? {
        let text = TextTemplate.text(of: try value(field, of: step))
        return text.allSatisfy(\.isWhitespace) ? nil : text
    }

    func requiredText(_ field: String, of step: Step) throws -> String {
        guard let text = try text(field, of: step) else { throw StepFailure("\(field): the value is empty") }
        return text
    }

    func isTrue(_ source: String, at path: String, of step: Step, answer: JSONValue? = nil) throws -> Bool {
        let scope = try scope(for: path, of: step, local: answer)
        do { return try step.conditions[source]?.isTrue(scope) ?? false } catch {
            throw StepFailure("\(path): \(error)")
        }
    }

    /// Sends a text as it is.
    mutating func send(_ text: String, choices: [String] = [], cards: CardMessage? = nil) {
        let kept = String(text.unicodeScalars.prefix(FlowLimits.textLength))
        if kept != text { warn("The message was cut to \(FlowLimits.textLength) characters.") }
        var message = cards
        message?.text = kept
        actions.append(message.map(FlowAction.show) ?? .say(kept, choices: choices))
    }

    /// Leaves out, with a warning, the attributes that a conversation cannot hold.
    mutating func setAttributes(_ values: JSONValue) {
        var attributes = state.attributes
        var changed = [String: String]()
        for member in values.members ?? [] where member.value != .null || attributes[member.name] != nil {
            let text = TextTemplate.text(of: member.value)
            if text.unicodeScalars.count > FlowLimits.textLength {
                warn("The attribute \(member.name) was not set: it has more than \(FlowLimits.textLength) characters.")
            } else if attributes[member.name] == nil, attributes.members?.count ?? 0 >= FlowLimits.attributes {
                warn("The attribute \(member.name) was not set: there are \(FlowLimits.attributes) already.")
            } else {
                changed[member.name] = text
                attributes = attributes.setting(member.name, to: .text(text))
            }
        }
        guard !changed.isEmpty else { return }
        updateContext("conversation", with: ["attributes": attributes])
        actions.append(.setAttributes(changed))
    }

    mutating func updateContext(_ name: String, with fields: JSONValue) {
        let present = JSONValue.object((fields.members ?? []).filter { $0.value != .null })
        state.context = state.context.setting(name, to: state.context[name]?.merging(present))
    }

    /// Evaluates the templates in the part of a step that is at `path`.
    func evaluate(_ value: JSONValue, at path: String, of step: Step) throws -> JSONValue {
        let scope = try scope(for: path, of: step)
        var bytes = 0
        func fill(_ value: JSONValue) throws -> JSONValue {
            if let items = value.list { return .list(try items.map(fill)) }
            if let members = value.members { return .object(try members.map { .init($0.name, try fill($0.value)) }) }
            guard let source = value.text, let template = step.templates[source] else { return value }
            let isMessage = step.sources.allSatisfy { $0.text != source || $0.field.isTranslatable }
            func render(_ scope: ExpressionScope) throws -> JSONValue {
                guard isMessage else { return try template.value(scope) }
                return .text(try template.render(scope, numbers: ReadableNumber(language: language?.text)))
            }
            let result: JSONValue
            do { result = try render(scope) } catch {
                // A field that is missing for want of a proof must not fail the flow.
                let gaps = withheldPaths(below: path, of: step)
                guard !gaps.isEmpty else { throw error }
                result = try render(self.scope(for: path, of: step, withNullAt: gaps))
            }
            bytes += result.encoded.count
            guard bytes <= FlowLimits.stateBytes else {
                throw StepFailure("the value is larger than \(FlowLimits.stateBytes >> 10) KB")
            }
            return result
        }
        do { return try fill(value) } catch { throw StepFailure("\(path): \(error)") }
    }

    /// Sensitive values are refused here as well as at publishing, because an action's contract can change afterwards.
    /// - Parameters:
    ///   - local: the value of the variable that exists only in this field.
    ///   - gaps: the paths of fields that are null if they are missing.
    func scope(
        for path: String, of step: Step, local: JSONValue? = nil, withNullAt gaps: [[String]] = []
    ) throws -> ExpressionScope {
        let reads = step.reads(below: path)
        guard !state.frame.sensitive.cover(reads.filter { !$0.acceptsSensitive }) else {
            throw StepFailure("\(path): a sensitive value cannot be used here")
        }
        var variables: [String: JSONValue] = [:]
        let isWithheld = withholds(reads) && step.isTold(below: path)
        for name in Set(reads.map(\.variable.name)) {
            let blank = program.flows[FlowVersion(state.place)]?.blanks[name]
            let isOrganization = name == FlowOrganization.variable && blank == nil
            var value = isOrganization ? program.organization.json : state.context[name] ?? state.frame.variables[name]
            if isWithheld { value = told(value, named: name) }
            variables[name] = value?.members != nil && blank?.members != nil ? blank?.merging(value) : value ?? blank
        }
        for gap in gaps { variables[gap[0]] = (variables[gap[0]] ?? .null).addingNull(at: gap.dropFirst()) }
        if let local, let name = step.localName(at: path) { variables[name] = local }
        return ExpressionScope(variables, now: now)
    }
}

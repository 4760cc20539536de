import JSONDocuments

/// Keeps a customer's record from a person who has not proved to be that customer.
///
/// Conditions, tables, data actions and routing read the whole variable `customer`. Whatever the person reads or
/// hears gets only its part `given`, and no value that was computed from the rest.
extension Turn {
    /// The variable `customer` as the person may learn it. Nil if nothing is withheld.
    private var givenCustomer: JSONValue? {
        guard let customer = state.context["customer"], customer["verified"] == false, customer["id"]?.text != nil
        else { return nil }
        let given = customer["given"] ?? ["id", "segment", "attributes"].reduce(customer) { $0.setting($1, to: nil) }
        let zone = given["timeZone"] ?? .text(program.organization.zoneName)
        return program.flow.kind.context(from: ["customer": given.setting("timeZone", to: zone)])["customer"]
    }

    /// Whether any of these values comes from the record of a customer who is not proved.
    func readsRecord(_ reads: [Step.Read]) -> Bool {
        guard let given = givenCustomer else { return false }
        return reads.contains { read in
            let path = read.variable.path
            switch read.variable.name {
            case "customer": return path.count < 2 || state.context["customer"]?[path[1]] != given[path[1]]
            case "conversation":
                guard path.count < 2 || path[1] == "attributes" else { return false }
                return path.count > 2 ? state.recordAttributes.contains(path[2]) : !state.recordAttributes.isEmpty
            case let name: return state.frame.recordVariables.contains(name)
            }
        }
    }

    /// Returns the paths of the stored values that this part of a message would have after a proof.
    func withheldPaths(below path: String, of step: Step) -> [[String]] {
        guard state.context["customer"]?["verified"] == false, step.isTold(below: path) else { return [] }
        return step.reads(below: path).filter {
            $0.variable.path.starts(with: ["customer", "attributes"]) || readsRecord([$0])
        }
        .map(\.variable.path)
    }

    /// Returns the names in a field of named values whose templates read the record.
    func namesReadingRecord(in field: String, of step: Step) -> Set<String> {
        let names = step.fields.entries(at: field).map(\.name)
        return Set(names.filter { readsRecord(step.reads(below: "\(field)/\($0.pointerEscaped)")) })
    }

    /// Returns a variable's value as the person may learn it.
    func told(_ value: JSONValue?, named name: String) -> JSONValue? {
        guard let given = givenCustomer else { return value }
        switch name {
        case "customer": return given
        case "conversation":
            let attributes = state.recordAttributes.reduce(state.attributes) { $0.setting($1, to: nil) }
            return value?.setting("attributes", to: attributes)
        default: return state.frame.recordVariables.contains(name) ? nil : value
        }
    }

    /// Explains a gap in a message to the flow's author.
    mutating func warnOfWithheldValues(in step: Step) {
        guard givenCustomer != nil, readsRecord(step.reads.filter { step.isTold(below: $0.path) }) else { return }
        warn("Stored data was left out, because the person has not proved to be the customer.")
    }
}

extension Step {
    /// Whether the person reads or hears the result of a template in this part of the step.
    func isTold(below path: String) -> Bool {
        let talks = kind.info.group == .conversation || kind is KnowledgeStep.Type
        return sources.contains { source in
            guard "\(source.path)/".hasPrefix("\(path)/"), source.field.role != .expression else { return false }
            return talks || source.field.isTranslatable || (kind is PaymentStep.Type && source.path == "amount")
        }
    }
}

extension JSONValue {
    func addingNull(at path: ArraySlice<String>) -> JSONValue {
        guard let name = path.first else { return self }
        return setting(name, to: (self[name] ?? .null).addingNull(at: path.dropFirst()))
    }
}

extension FlowState {
    /// The id of the customer whom the person has proved to be.
    package var provedCustomer: String? {
        context["customer"]?["verified"] == true ? context["customer"]?["id"]?.text : nil
    }
}

import JSONDocuments

/// Keeps a customer's record from a person who has not proved to be that customer.
///
/// Conditions, tables, data actions and routing read the whole variable `customer`. Whatever the person reads or
/// hears gets only its part `given`, and no value that was computed from the rest. A data action's result is another
/// system's record of whoever its inputs identify, so it needs the proof of those identifiers.
extension Turn {
    /// The variable `customer` as the person may learn it. Nil if nothing is withheld.
    private var givenCustomer: JSONValue? {
        guard let customer = state.context["customer"], customer["verified"] == false, customer["id"]?.text != nil
        else { return nil }
        let given = customer["given"] ?? ["id", "segment", "attributes"].reduce(customer) { $0.setting($1, to: nil) }
        let zone = given["timeZone"] ?? .text(program.organization.zoneName)
        return program.flow.kind.context(from: ["customer": given.setting("timeZone", to: zone)])["customer"]
    }

    /// Those of the conversation's attributes, including the ones that an authentication sets.
    private var attributeNeeds: ProofNeeds {
        var needs = state.attributeNeeds
        guard state.attributes[Authentication.attribute] != nil else { return needs }
        for name in ["customerIdentifier", "customerName"] where state.attributes[name]?.text?.isEmpty == false {
            if needs[name].isEmpty { needs[name] = [Self.authenticationProof] }
        }
        return needs
    }

    /// Returns the identifiers that the person must have proved to learn these values.
    func needs(of reads: [Step.Read]) -> Set<String> {
        Set(reads.flatMap { needs(ofPath: $0.variable.path) })
    }

    private func needs(ofPath path: [String]) -> Set<String> {
        switch path[0] {
        case "customer":
            let computed = path.count < 2 ? state.customerNeeds.all : state.customerNeeds[path[1]]
            guard let given = givenCustomer, let customer = state.context["customer"],
                path.count < 2 || customer[path[1]] != given[path[1]]
            else { return computed }
            return computed.union([customer.string("id").lowercased()])
        case "conversation":
            guard path.count < 2 || path[1] == "attributes" else { return [] }
            return path.count > 2 ? attributeNeeds[path[2]] : attributeNeeds.all
        case let name: return state.frame.needs[name]
        }
    }

    /// Whether the person may not learn one of these values.
    func withholds(_ reads: [Step.Read]) -> Bool {
        let needs = needs(of: reads)
        return !needs.isEmpty && !needs.isSubset(of: proofs)
    }

    /// Returns the needs of each name in a field of named values.
    func needs(byNameIn field: String, of step: Step) -> ProofNeeds {
        var result = ProofNeeds()
        for name in step.fields.entries(at: field).map(\.name) {
            result[name] = needs(of: step.reads(below: "\(field)/\(name.pointerEscaped)"))
        }
        return result
    }

    /// Returns the needs of the result of a step that looks something up.
    func needs(ofResultOf step: Step) -> Set<String> {
        if step.kind is DecisionTableStep.Type { return needs(of: step.reads) }
        guard step.kind is DataActionStep.Type, step.fields["tellWithoutProof"] != true,
            FlowKind.withCustomer.contains(program.flow.kind)
        else { return [] }
        return needs(of: step.reads).union(claims(inInputsOf: step))
    }

    /// Withholds the attributes that an earlier run has withheld. Only an agent's confirmation releases them.
    mutating func readWithheldAttributes() {
        for name in state.attributes.string(WithheldAttributes.attribute).split(separator: "\n") {
            state.attributeNeeds[String(name)] = [Self.agentProof]
        }
    }

    mutating func listWithheldAttributes() {
        guard !state.attributeNeeds.all.isEmpty || state.attributes[WithheldAttributes.attribute] != nil else { return }
        let names = state.attributeNeeds.names(withheldDespite: proofs).filter { state.attributes[$0] != nil }
        let list = names.joined(separator: "\n")
        guard list != state.attributes.string(WithheldAttributes.attribute) else { return }
        setAttributes([WithheldAttributes.attribute: .text(list)])
    }

    /// Returns the paths of the stored values that this part of a message would have after a proof.
    func withheldPaths(below path: String, of step: Step) -> [[String]] {
        guard step.isTold(below: path) else { return [] }
        let isUnproved = state.context["customer"]?["verified"] == false
        return step.reads(below: path).filter {
            (isUnproved && $0.variable.path.starts(with: ["customer", "attributes"])) || withholds([$0])
        }
        .map(\.variable.path)
    }

    /// Returns a variable's value as the person may learn it.
    func told(_ value: JSONValue?, named name: String) -> JSONValue? {
        switch name {
        case "customer":
            return state.customerNeeds.names(withheldDespite: proofs).reduce(givenCustomer ?? value) {
                $0?.setting($1, to: .null)
            }
        case "conversation":
            let withheld = attributeNeeds.names(withheldDespite: proofs)
            return value?.setting("attributes", to: withheld.reduce(state.attributes) { $0.setting($1, to: nil) })
        default: return state.frame.needs[name].isSubset(of: proofs) ? value : nil
        }
    }

    /// Explains a gap in a message to the flow's author.
    mutating func warnOfWithheldValues(in step: Step) {
        guard withholds(step.reads), withholds(step.reads.filter { step.isTold(below: $0.path) }) else { return }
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

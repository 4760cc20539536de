import JSONDocuments

/// Compares the identifiers that a person has claimed with those that the person has proved.
extension Turn {
    /// Stands for the identifier that an authentication has verified with a code.
    static let authenticationProof = "#authentication"
    /// Stands for an agent's confirmation of the customer.
    static let agentProof = "#agent"
    private static let identityFields = ["id", "name", "email", "phone", "externalId"]

    var proofs: Set<String> {
        let customer = state.context["customer"]
        var proofs = customer?["verified"] == true ? Set(customerIdentifiers) : []
        if customer?["basis"] == "agent" { proofs.insert(Self.agentProof) }
        if state.attributes.string(Authentication.attribute) == Authentication.verified.rawValue {
            proofs.insert(Self.authenticationProof)
            if state.attributes["authenticationMethod"] == "number", let phone = customer?["phone"]?.text {
                proofs.insert(phone)
            }
        }
        return proofs
    }

    private var customerIdentifiers: [String] {
        Self.identityFields.compactMap { state.context["customer"]?[$0]?.text?.lowercased() }
    }

    /// Whether the person has shown that this address or number is their own. Answering the centre's call shows that.
    func owns(address: String) -> Bool {
        let customer = state.context["customer"]
        let given = customer?["given"] ?? customer
        let reached = customer?["basis"] == "contactedAddress" ? [given?["phone"], given?["email"]] : []
        return proofs.union(reached.compactMap { $0?.text?.lowercased() }).contains(address.lowercased())
    }

    /// Returns the identifiers of people by which a data action can have searched.
    ///
    /// It looks at the inputs and at the values that they were made of. Constant inputs name nobody's claim.
    func claims(inInputsOf step: Step) -> Set<String> {
        var claims = Set<String>()
        for input in (try? object("inputs", of: step))?.members ?? [] {
            let reads = step.reads(below: "inputs/\(input.name.pointerEscaped)")
            guard !reads.isEmpty else { continue }
            let sources: [JSONValue] = reads.compactMap { read in
                let whole = state.context[read.variable.name] ?? state.frame.variables[read.variable.name]
                return read.variable.path.dropFirst().reduce(whole) { $0?[$1] }
            }
            var found = Set((sources + [input.value]).flatMap(\.nestedTexts).flatMap(identifiers(in:)))
            let isAddress = ["email", "phone", "mobile"].contains { input.name.lowercased().contains($0) }
            if isAddress, found.isEmpty, let text = input.value.text, !text.isEmpty {
                found = [((try? phoneNumber(in: text)) ?? text).lowercased()]
            }
            claims.formUnion(found)
        }
        return claims
    }

    /// Returns the email addresses and international numbers in a text, or the text if it identifies the customer.
    private func identifiers(in original: String) -> [String] {
        let text = original.lowercased()
        if customerIdentifiers.contains(text) { return [text] }
        let words = text.split { !($0.isLetter || $0.isNumber || "@+._-".contains($0)) }
        return words.map { String($0.dropLast($0.hasSuffix(".") ? 1 : 0)) }.filter { word in
            if word.dropFirst().dropLast().contains("@") { return true }
            return word.hasPrefix("+") && word.count(where: \.isNumber) >= Self.shortestNumber
        }
    }

    private static let shortestNumber = 7
}

extension JSONValue {
    /// The texts at any depth.
    fileprivate var nestedTexts: [String] {
        text.map { [$0] } ?? (list ?? members?.map(\.value) ?? []).flatMap(\.nestedTexts)
    }
}

package import JSONDocuments

extension CardMask {
    private static let freeText: Set = ["text", "notes", "name", "description", "reason", "attributes"]
    /// The attributes in which channels store their own ids.
    private static let channelAttributes: Set = ["account", "to", "deployment", "channelThread"]

    /// Masks all values of a document. A field's name counts as the words before its value, and a card in one field is
    /// near all others. A whole number keeps its type: a card becomes its last four digits, and a code becomes 0.
    /// - Parameter keys: the names of fields that identify something, and stay as they are.
    package func json(_ value: JSONValue, except keys: Set<String> = []) -> JSONValue {
        guard isEnabled else { return value }
        var hasCard = false
        let masked = Self.map(value, name: "") { name, leaf in
            let masked = keys.contains(name) ? leaf : field(name, leaf, beside: .nothing)
            hasCard = hasCard || masked != leaf || leaf.text.map(Self.isMasked) == true
            return masked
        }
        return hasCard ? Self.map(masked, name: "") { keys.contains($0) ? $1 : field($0, $1, beside: .nearby) } : masked
    }

    /// Masks the members of a request to the cluster that hold people's words. Addresses and ids are in others.
    package func request(_ body: JSONValue) -> JSONValue {
        guard isEnabled, let members = body.members else { return body }
        let masked = json(.object(members.filter { Self.freeText.contains($0.name) }), except: Self.channelAttributes)
        return .object(
            members.map { .init($0.name, $0.name == "input" ? request($0.value) : masked[$0.name] ?? $0.value) })
    }

    /// Masks the names of a message's attachments.
    package func fileNames(in message: JSONValue) -> JSONValue {
        guard let members = message.members, let attachments = message["attachments"] else { return message }
        let masked = Self.map(attachments, name: "") { name, value in
            name == "name" ? value.text.map { .text(fileName($0)) } ?? value : value
        }
        return .object(members.map { $0.name == "attachments" ? .init($0.name, masked) : $0 })
    }

    /// Masks fields of text as a document.
    package func fields(_ fields: [String: String]) -> [String: String] {
        guard isEnabled else { return fields }
        let masked = json(.object(fields.map { .init($0, .text($1)) })).members ?? []
        return Dictionary(masked.map { ($0.name, $0.value.text ?? "") }) { $1 }
    }

    private func field(_ name: String, _ value: JSONValue, beside neighbour: Neighbour) -> JSONValue {
        switch value {
        case .text(let text): return .text(labelled(name, text, beside: neighbour))
        case .integer(let number):
            // Amounts and ids are numbers too, so only a name can make one a card.
            let words = Self.words(of: name).lowercased().split(separator: " ").map(String.init)
            guard number.magnitude < 10_000 || words.contains(where: Vocabulary.payment.contains) else { return value }
            let masked = labelled(name, "\(number)", beside: neighbour)
            return masked == "\(number)" ? value : .integer(Int64(masked.suffix(4)) ?? 0)
        default: return value
        }
    }

    private func labelled(_ name: String, _ value: String, beside neighbour: Neighbour) -> String {
        guard value.unicodeScalars.contains(where: { $0.digit != nil }) else { return value }
        let label = Self.words(of: name) + ": "
        return String(text(label + value, beside: neighbour).unicodeScalars.dropFirst(label.unicodeScalars.count))
    }

    private static func isMasked(_ text: String) -> Bool {
        text.unicodeScalars.contains(ScannedText.bullet) && hasMaskedCard(ScannedText(Array(text.unicodeScalars)))
    }

    /// Turns `cardNumber` and `card_number` into words, without digits.
    /// Only the end of a long name counts, because each item of a list repeats it.
    private static func words(of name: String) -> String {
        var words = ""
        for scalar in name.unicodeScalars.suffix(200) {
            if scalar.properties.isUppercase, words.unicodeScalars.last?.properties.isLowercase == true { words += " " }
            words.unicodeScalars.append(scalar.properties.isAlphabetic ? scalar : " ")
        }
        return words
    }

    private static func map(_ value: JSONValue, name: String, _ change: (String, JSONValue) -> JSONValue) -> JSONValue {
        switch value {
        case .list(let items): .list(items.map { map($0, name: name, change) })
        case .object(let members): .object(members.map { .init($0.name, map($0.value, name: $0.name, change)) })
        default: change(name, value)
        }
    }
}

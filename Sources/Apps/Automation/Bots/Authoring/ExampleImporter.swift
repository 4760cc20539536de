import AppCore
import Imports
import JSONDocuments
import Primitives
import Tables
import TextAnalysis

/// Adds a table's sentences to the intents of a bot.
struct ExampleImporter: Importer {
    struct Example: Sendable {
        let text: String
        /// Nil for a sentence that means no intent.
        let intent: String?
        let isNew: Bool
    }

    static let limits = TableLimits(bytes: 8 << 20, rows: 20_000)
    private static let noIntent: Set = ["none", "none of these", "no intent", "out of scope", "fallback"]

    let policy = ImportPolicy(limits: limits)
    private(set) var examples: BotExamples
    private(set) var addedIntents: [(name: String, line: Int)] = []
    private let standardIntent: String?
    private var marks = WithdrawalMarks()
    /// The position of each sentence's intent, by the sentence's key.
    private var owners: [String: Int?] = [:]
    /// The positions of intents, by the keys of their ids and labels.
    private var positions: [String: Set<Int>] = [:]

    /// - Parameter intent: of rows that name none.
    init(adding examples: BotExamples, intent: String?) {
        self.examples = examples
        standardIntent = intent
        for text in examples.noneExamples { owners.updateValue(nil, forKey: Words.key(of: text)) }
        for (index, intent) in examples.intents.enumerated() {
            for text in intent.examples { owners[Words.key(of: text)] = index }
            addNames(ofIntentAt: index)
        }
    }

    var fields: [ImportField] {
        [
            ImportField(BotExamples.textHeadings, label: "Sentence", isRequired: true),
            ImportField(BotExamples.intentHeadings, label: "Intent", isRequired: standardIntent == nil),
        ]
    }

    mutating func prepare(_ file: inout ImportFile) {
        marks = WithdrawalMarks(file.table, among: file.freeColumns)
        if file.table.headerLine == nil, file.table.columns.count == 1, !file.isChosen("text") {
            file.mapping["text"] = [0]
        }
        if file.table.rowCount == 0 { file.refuse("the file has no sentences") }
    }

    mutating func read(_ row: inout ImportRow) throws -> Example? {
        try row.requireActive(marks)
        let text = try row.required("text", row.text("text")).split(whereSeparator: \.isWhitespace).joined(
            separator: " ")
        if let problem = BotIntent.sentence.problems(of: .text(text)).first {
            throw row.refusal("text", problem.detail)
        }
        let key = Words.key(of: text)
        guard !key.isEmpty, key != "n a" else { throw row.refusal("text", "is no sentence") }
        let name = try row.required("intent", row.text("intent") ?? standardIntent)
        var position = try position(ofIntent: name, in: row)
        let meansNone = position == nil && Self.noIntent.contains(Words.key(of: name))
        if let owner = owners[key] {
            let id = owner.map { examples.intents[$0].id }
            guard owner == position, position != nil || meansNone else {
                throw row.refusal("text", "is already an example of \(id ?? "no intent")")
            }
            return Example(text: text, intent: id, isNew: false)
        }
        if meansNone {
            try requireRoom(examples.noneExamples.count, Bot.noneExampleLimit, "sentences that mean no intent")
            examples.noneExamples.append(text)
        } else {
            try requireRoom(examples.intents.reduce(0) { $0 + $1.examples.count }, Bot.exampleLimit, "examples")
            let index = try position ?? addIntent(name, in: row)
            try requireRoom(examples.intents[index].examples.count, BotIntent.exampleLimit, "examples of one intent")
            examples.intents[index].examples.append(text)
            position = index
        }
        owners.updateValue(position, forKey: key)
        return Example(text: text, intent: position.map { examples.intents[$0].id }, isNew: true)
    }

    func values(of example: Example) -> [String: String] {
        ["text": example.text, "intent": example.intent ?? "(none)"]
    }

    /// Finds an intent by its id, or else by its id or label in any spelling.
    private func position(ofIntent name: String, in row: ImportRow) throws -> Int? {
        if let exact = examples.intents.firstIndex(where: { $0.id == name }) { return exact }
        let found = positions[Words.key(of: name)] ?? []
        guard found.count < 2 else { throw row.refusal("intent", "fits several intents; write the id") }
        return found.first
    }

    private mutating func addIntent(_ name: String, in row: ImportRow) throws -> Int {
        try requireRoom(examples.intents.count, Bot.intentLimit, "intents")
        let words = Words.of(name).joined(separator: "-")
        guard !words.isEmpty, !TableCell(name).isPlaceholder, name.unicodeScalars.count <= 80 else {
            throw row.refusal("intent", "must be an intent's name of up to 80 characters, or (none)")
        }
        let id = [name, words].first(where: \.isIdentifier) ?? "intent-" + String(StableHash.of(words), radix: 36)
        examples.intents.append(.init(id: id, label: id == name ? nil : name, examples: []))
        addedIntents.append((name, row.line))
        addNames(ofIntentAt: examples.intents.count - 1)
        return examples.intents.count - 1
    }

    private mutating func addNames(ofIntentAt index: Int) {
        let intent = examples.intents[index]
        for key in [intent.id, intent.label ?? ""].map(Words.key) where !key.isEmpty {
            positions[key, default: []].insert(index)
        }
    }

    private func requireRoom(_ count: Int, _ limit: Int, _ things: String) throws {
        guard count < limit else { throw RowRefusal("A bot can have at most \(limit) \(things).") }
    }
}

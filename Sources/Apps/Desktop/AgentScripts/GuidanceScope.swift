import AppCore
import Expressions
import Foundation
import JSONDocuments
import Tables

/// The variables of scripts and screen pops.
struct GuidanceScope: Sendable {
    /// The members of each variable that comes from the conversation. `attributes` can have any.
    static let members: [String: [String]] = [
        "conversation": ["id", "mediaType", "direction"], "queue": ["id", "name"],
        "agent": ["id", "name", "firstName"],
        "customer": ["id", "name", "firstName", "email", "phone", "segment"],
    ]

    private let variables: JSONValue
    private let now: Date
    private let scope: ExpressionScope

    init(
        conversation: [String: String?], queue: [String: String?], customer: [String: String?], agent: Principal,
        now: Date
    ) {
        func person(_ texts: [String: String?]) -> JSONValue {
            let name = (texts["name"] ?? nil).map(PersonName.init)
            return Self.object(texts.merging(["name": name?.full, "firstName": name?.first]) { $1 })
        }
        let variables: JSONValue = [
            "conversation": Self.object(conversation), "queue": Self.object(queue), "customer": person(customer),
            "agent": person(["id": agent.id, "name": agent.name]),
        ]
        self.init(variables, now: now)
    }

    private init(_ variables: JSONValue, now: Date) {
        self.variables = variables
        self.now = now
        scope = ExpressionScope(object: variables, now: now)
    }

    /// Leaves out empty texts, so that `has()` and links treat them as absent.
    static func object(_ texts: [String: String?]) -> JSONValue {
        let present: [String: String] = texts.compactMapValues { $0 == "" ? nil : $0 }
        return .object(present.sorted { $0.key < $1.key }.map { JSONValue.Member($0.key, .text($0.value)) })
    }

    func setting(_ name: String, to value: JSONValue) -> GuidanceScope {
        GuidanceScope(variables.setting(name, to: value), now: now)
    }

    func value(_ source: String) throws -> JSONValue {
        let template = try TextTemplate(source)
        return try (try? template.value(scope)) ?? template.value(filling(template.references))
    }

    func text(_ source: String) throws -> String { TextTemplate.text(of: try value(source)) }

    /// Returns a text that the agent reads.
    func sentence(_ source: String) throws -> String {
        let template = try TextTemplate(source)
        let numbers = ReadableNumber(language: nil)
        return try (try? template.render(scope, numbers: numbers))
            ?? template.render(filling(template.references), numbers: numbers)
    }

    func isTrue(_ source: String) throws -> Bool {
        let expression = try CELExpression(source)
        return try (try? expression.isTrue(scope)) ?? expression.isTrue(filling(expression.references))
    }

    /// Returns nil if a value is absent, because the address would name no record or a wrong one.
    func url(_ source: String) -> String? {
        guard let template = try? TextTemplate(source), Self.hasFixedSite(template) else { return nil }
        return try? template.render(scope, for: .url)
    }

    /// Whether the template's literal start fixes an HTTP site, or is a path on Tandem's own.
    static func hasFixedSite(_ url: TextTemplate) -> Bool {
        let start = url.constant.map { $0 + "/" } ?? url.prefix
        return start.prefixMatch(of: /https?:\/\/[A-Za-z0-9.\-]+(:[0-9]{1,5})?[\/?#]|\/[A-Za-z]/) != nil
    }

    /// Reads absent values as empty text. It is the second attempt, so that `has()` works in the first.
    private func filling(_ references: [VariableReference]) -> ExpressionScope {
        func fill(_ value: JSONValue?, _ path: ArraySlice<String>) -> JSONValue {
            guard let name = path.first else { return value ?? "" }
            if let value, value.members == nil { return value }
            return (value ?? [:]).setting(name, to: fill(value?[name], path.dropFirst()))
        }
        let paths = references.map(\.path).filter { $0.count > 1 }.sorted { $0.count > $1.count }
        return ExpressionScope(object: paths.reduce(variables) { fill($0, $1[...]) }, now: now)
    }
}

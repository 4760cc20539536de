import AppCore
import Expressions
import JSONDocuments
import TandemSDK
import Webhooks

/// Values computed from the variables `item` and `event`. `now` is the event's time, so each attempt has the same ones.
extension Trigger {
    func isMet(by variables: JSONValue) throws(RunFailure) -> Bool {
        do { return try condition.map { try CELExpression($0).isTrue(Self.scope(variables)) } ?? true } catch {
            throw RunFailure("The condition failed: \(error)")
        }
    }

    /// Returns the attributes that the condition reads, and whose values at the event are no longer known.
    func lostAttributes(inConditionWith variables: JSONValue) -> [String] {
        Self.lostAttributes(of: variables, readBy: condition ?? "")
    }

    /// Does the same for the attributes that the call or the inputs pass on.
    func lostAttributes(inActionWith variables: JSONValue) -> [String] {
        guard url != nil else {
            return Self.lostAttributes(of: variables, readBy: (inputs ?? [:]).values.joined(separator: "\n"))
        }
        return Self.lostAttributes(of: variables).filter(sentAttributes(variables).contains)
    }

    private static func lostAttributes(of variables: JSONValue) -> [String] {
        (variables["event"]?["replacedAttributes"]?.list ?? []).compactMap(\.text)
    }

    /// An expression that takes the item or its attributes as a whole can read any of them.
    private static func lostAttributes(of variables: JSONValue, readBy expressions: String) -> [String] {
        let lost = lostAttributes(of: variables)
        guard !lost.isEmpty else { return [] }
        let use = /\bitem\b(?:\.\??(\w+))?(?:\.\??(\w+)\b(?!\()|\[\??['"]([^'"]+)['"]\])?/.wordBoundaryKind(.simple)
        let names = expressions.matches(of: use).filter { $0.1 == nil || $0.1 == "attributes" }.map {
            $0.1 == nil ? nil : $0.2 ?? $0.3
        }
        return names.contains(nil) ? lost : lost.filter { names.contains($0[...]) }
    }

    private func sentAttributes(_ variables: JSONValue) -> [String] {
        guard let attributes, !attributes.isEmpty else {
            return variables["event"]?["changedAttributes"]?.list?.compactMap(\.text) ?? []
        }
        return attributes
    }

    func inputValues(_ variables: JSONValue) throws(RunFailure) -> JSONValue {
        let scope = Self.scope(variables)
        var values = JSONValue.object([])
        for (name, text) in (inputs ?? [:]).sorted(by: <) {
            do { values = values.setting(name, to: try TextTemplate(text).value(scope)) } catch {
                throw RunFailure("The input \(name) failed: \(error)")
            }
        }
        return values
    }

    /// Returns the CloudEvent for the URL. An attribute that the item no longer has is null.
    func body(_ variables: JSONValue, _ services: Services) -> String {
        let item = variables["item"] ?? .null
        let event = variables["event"] ?? .null
        let names = sentAttributes(variables)
        var data = item.setting("attributes", to: .object(names.map { .init($0, item["attributes"]?[$0] ?? .null) }))
        for name in ["by", "previousStatus", "changedFields", "changedAttributes"] {
            data = data.setting(name, to: event[name])
        }
        if let replaced = event["replacedAttributes"], replaced != [] {
            data = data.setting("replacedAttributes", to: replaced)
        }
        return OutgoingEvent(
            type: "trigger.\(event["type"]?.text ?? "")", subject: "conversation/\(item["id"]?.text ?? "")",
            id: event["key"]?.text ?? "", time: event["time"]?.text,
            data: .object(data.members?.filter { $0.value != .null } ?? []), services
        ).json
    }

    private static func scope(_ variables: JSONValue) -> ExpressionScope {
        ExpressionScope(object: variables, now: try? TandemJSON.date(from: variables["event"]?["time"]?.text ?? ""))
    }
}

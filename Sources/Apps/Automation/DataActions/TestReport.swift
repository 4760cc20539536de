import AppCore
import Expressions
import Foundation
import JSONDocuments

/// Shows a call with its secrets and sensitive values masked.
struct TestReport {
    private static let text = Schema.text(0...1_000_000)
    private static let headers = Schema.Field.required("headers", .map(.free(1...100_000), text, maximum: 100))
    private static let body = Schema.Field.optional("body", .anything, "JSON, or text if it is not JSON or too long.")
    private static let failure = Schema.object([
        .required("kind", .choice(DataActionFailure.Kind.allCases.map(\.rawValue))), .required("message", text),
        .required("mayHaveRun", .flag),
    ])
    private static let output = Schema.object([
        .required("name", text), .required("isValid", .flag), .optional("value", .anything), .optional("note", text),
    ])
    static let schema = Schema.named(
        "DataActionTest",
        .object([
            .optional("failure", failure), .required("attempts", .integer(0...4)),
            .required("milliseconds", .integer(0...3_600_000)),
            .optional("request", .object([.required("line", text, "Method and URL, or SQL."), headers, body])),
            .optional("response", .object([.optional("status", .integer(0...999)), headers, body])),
            .required("outputs", .list(output)),
        ]))

    /// The bytes of a body that are shown.
    private static let excerptLimit = 64 << 10
    /// With more sensitive values than this, only the outcome is shown.
    private static let valueLimit = 2_000
    private static let credentialNames = [
        "password", "secret", "client_secret", "access_token", "refresh_token", "cookie", "set-cookie",
    ]

    private let trace: CallTrace
    private let hasSensitiveOutputs: Bool
    /// Members that are hidden whole, in every record of a response. All names are in lower case.
    private var hiddenNames = Set(credentialNames)
    /// Members that a sensitive output mentions. They are hidden unless they lead to other members.
    private var mentionedNames: Set<String> = []
    private var values: Set<String>

    init(_ trace: CallTrace, of action: DataAction) {
        self.trace = trace
        hasSensitiveOutputs = action.outputs.contains(where: \.sensitive)
        values = trace.secrets.union(trace.sensitive.flatMap(\.scalarTexts))
        hiddenNames.formUnion(action.inputs.filter(\.sensitive).map { $0.name.lowercased() })
        for output in action.outputs where output.sensitive {
            // Fields in dot notation, other than functions, and in brackets.
            let field = #/\.\??\s*(\w++)(?!\()|\[\??["']([^"']+)/#
            let names: [String] = output.value.lowercased().matches(of: field).map { String($0.1 ?? $0.2 ?? "") }
            mentionedNames.formUnion(names)
            hiddenNames.formUnion(names.suffix(1) + [output.name.lowercased()])
        }
    }

    mutating func json(failure: DataActionFailure?, duration: Duration) -> JSONValue {
        let body = trace.body.map { hidingMembers($0) }
        let headers = hidingMembers(JSONValue(headers: trace.response?.headers ?? [:]))
        let mapped: [JSONValue?] = trace.mapping.map { $0.value.map { hidingMembers($0) } }
        let outcome = JSONValue.fields([
            "failure": failure.map {
                ["kind": .text($0.kind.rawValue), "message": .text($0.message), "mayHaveRun": .flag($0.mayHaveRun)]
            },
            "attempts": .integer(Int64(trace.attempts)), "milliseconds": .integer(Int64(duration / .milliseconds(1))),
            "outputs": .list([]),
        ])
        guard values.count <= Self.valueLimit else {
            let note = "(Hidden: there are more than \(Self.valueLimit) sensitive values.)"
            return outcome.setting("response", to: ["headers": [:], "body": .text(note)])
        }
        let mask = Mask(values)
        let outputs: [JSONValue] = zip(trace.mapping, mapped).map { item, value in
            .fields([
                "name": .text(item.output.name), "isValid": .flag(item.isValid), "note": item.note.map { .text($0) },
                "value": value.map { item.output.sensitive ? .text(Mask.placeholder) : mask.hiding(in: $0) },
            ])
        }
        return outcome.setting("outputs", to: .list(outputs)).setting("request", to: request(mask))
            .setting("response", to: response(headers: headers, body: body, mask))
    }

    private func request(_ mask: Mask) -> JSONValue? {
        guard let line = trace.requestLine else { return nil }
        return .fields([
            "line": .text(mask.hiding(line)), "headers": mask.hiding(in: JSONValue(headers: trace.requestHeaders)),
            "body": trace.requestBody.map { excerpt($0, mask) },
        ])
    }

    private func response(headers: JSONValue, body: JSONValue?, _ mask: Mask) -> JSONValue? {
        guard let bytes = body?.encoded ?? trace.response?.body else { return nil }
        let note: JSONValue = "(Hidden: the body is not valid JSON, so its sensitive fields cannot be found.)"
        let shown = body == nil && hasSensitiveOutputs ? note : excerpt(bytes, mask)
        return .fields([
            "status": trace.response.map { .integer(Int64($0.status)) }, "headers": mask.hiding(in: headers),
            "body": bytes.isEmpty ? nil : shown,
        ])
    }

    private func excerpt(_ bytes: [UInt8], _ mask: Mask) -> JSONValue {
        if bytes.count <= Self.excerptLimit, let value = try? JSONParser.parse(bytes) { return mask.hiding(in: value) }
        return .text(mask.hiding(String(decoding: bytes, as: UTF8.self), limit: Self.excerptLimit))
    }

    /// Replaces members by their name, and collects their values so that copies elsewhere are hidden too.
    private mutating func hidingMembers(_ value: JSONValue) -> JSONValue {
        if let items = value.list { return .list(items.map { hidingMembers($0) }) }
        guard let members = value.members else { return value }
        return .object(
            members.map { member in
                let name = member.name.lowercased()
                let isLeaf = member.value.members == nil && member.value.list == nil
                guard member.value != .null, hiddenNames.contains(name) || (isLeaf && mentionedNames.contains(name))
                else { return .init(member.name, hidingMembers(member.value)) }
                // Hiding every copy of one or two characters, such as a count, would make the rest unreadable.
                values.formUnion(member.value.scalarTexts.filter { $0.utf8.count > 2 })
                return .init(member.name, .text(Mask.placeholder))
            })
    }
}

extension JSONValue {
    /// All texts and numbers in the value.
    fileprivate var scalarTexts: [String] {
        if text != nil || number != nil { return [TextTemplate.text(of: self)] }
        return (list ?? members?.map(\.value) ?? []).flatMap(\.scalarTexts)
    }
}

import AppCore
import ConfigurationBatches
import Hummingbird
import JSONDocuments

extension References {
    private static let batchPaths = [
        RequestGuard.clusterBatch, ["app-configuration", "apply"], ["history", "{id}", "restore"],
    ]
    private static let modeHeader: JSONValue = [
        "name": .text(ReferencesHeader.name.description), "in": "header", "required": false,
        "description": "force makes a change that breaks documents. strict lists them in every such refusal.",
        "schema": ["type": "string", "enum": .list(RequestGuard.modes.keys.sorted().map(JSONValue.text))],
    ]
    private static let brokenHeaders: [JSONValue.Member] = [
        .init(
            RequestGuard.namesHeader.description,
            [
                "description": .text(
                    "Up to \(RequestGuard.nameLimit) documents that used the deleted one, as kind/id."),
                "schema": ["type": "string"],
            ]),
        .init(
            RequestGuard.countHeader.description,
            ["description": "The number of documents that used the deleted one.", "schema": ["type": "integer"]]),
    ]

    package static func describe(
        _ operation: JSONValue, method: String, at segments: [String], _ services: Services
    ) -> JSONValue {
        guard let method = HTTPRequest.Method(method.uppercased()),
            batchPaths.contains(segments) || RequestGuard.changesDocument(method, at: segments, services)
        else { return operation }
        let guarded = operation.setting("parameters", to: .list(operation.items(at: "parameters") + [modeHeader]))
        guard method == .delete else { return guarded }
        let responses = (operation["responses"]?.members ?? []).map { response -> JSONValue.Member in
            guard response.name.hasPrefix("2") else { return response }
            let headers = JSONValue.object((response.value["headers"]?.members ?? []) + brokenHeaders)
            return .init(response.name, response.value.setting("headers", to: headers))
        }
        return guarded.setting("responses", to: .object(responses))
    }
}

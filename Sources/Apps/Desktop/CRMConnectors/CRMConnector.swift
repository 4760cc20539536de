import Accounts
import AgentScripts
import AppCore
import DataActions
import Database
import Foundation
import JSONDocuments

/// One CRM that shows the desktop, with the data actions that search it and log in it.
struct CRMConnector: ConfigurationKind {
    enum CRMVendor: String, Choice {
        case salesforce, dynamics, zendesk, servicenow
    }

    static let info = KindInfo(
        path: "crm-connectors", title: "CRM connectors", singular: "CRM connector",
        description: "Show the desktop inside Salesforce, Dynamics 365, Zendesk or ServiceNow, and log there.",
        read: .manageCRMConnectors, write: .manageCRMConnectors, isShared: false)
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...100)),
        "division": FieldRule(.identifier, note: "Limits it to this division's conversations."),
        "vendor": FieldRule(title: "CRM"),
        "crmUrl": FieldRule(.text(1...200), title: "CRM address", note: "The site on which agents see the CRM."),
        "panelUrl": FieldRule(
            .text(1...200), title: "Panel address",
            note: "A second host name of Tandem, as https://panel.example. It keeps the CRM's script from the desktop."),
        "scriptUrl": FieldRule(
            .text(1...500), title: "Script address", note: "Replaces the vendor's script, for example to pin a version."
        ),
        "desktop": FieldRule(
            .identifier, title: "Embedded desktop", note: "It must allow both addresses as parents.",
            references: "embedded-desktops"),
        "queues": FieldRule(
            .identifier, title: "Logged queues", note: "Click to dial also calls on behalf of one of these.",
            standard: [], count: 0...1_000, unique: "", references: "queues"),
        "syncsPresence": FieldRule(title: "Synchronize presence", standard: true),
        "wrapUpWaitSeconds": FieldRule(
            .integer(0...3_600), note: "An entry waits this long for a wrap-up code that is optional.", standard: 120),
        "findByPhone": action("Find a contact by phone"), "findByEmail": action("Find a contact by email"),
        "findEntry": action("Find a log entry"), "createEntry": action("Create a log entry"),
        "updateEntry": action("Update a log entry"),
        "findAgent": action("Find an agent by email"), "setStatus": action("Set an agent's status"),
    ]

    let name: String
    let division: String?
    let vendor: CRMVendor
    let crmUrl: String
    let panelUrl: String
    let scriptUrl: String?
    let desktop: String
    let queues: [String]
    let syncsPresence: Bool
    let wrapUpWaitSeconds: Int
    let findByPhone: String?
    let findByEmail: String?
    let findEntry: String?
    let createEntry: String?
    let updateEntry: String?
    let findAgent: String?
    let setStatus: String?

    var crmOrigin: String { AllowedOrigin(crmUrl)?.serialized ?? "" }
    var panelOrigin: String { AllowedOrigin(panelUrl)?.serialized ?? "" }

    /// The address of the vendor's script.
    var script: String {
        if let scriptUrl { return scriptUrl }
        return switch vendor {
        case .salesforce: "\(crmOrigin)/support/api/62.0/lightning/opencti_min.js"
        case .dynamics: "\(crmOrigin)/webresources/Widget/msdyn_ciLibrary.js"
        case .zendesk: "https://static.zdassets.com/zendesk_app_framework_sdk/2.0/zaf_sdk.min.js"
        case .servicenow: "\(crmOrigin)/scripts/openframe/latest/openFrameAPI.min.js"
        }
    }

    /// Nil unless a Content-Security-Policy can name it as one site.
    var scriptOrigin: String? {
        script.wholeMatch(of: /(https?:\/\/[A-Za-z0-9.\-]+(?::[0-9]{1,5})?)\/[!-~]*/).map { String($0.1) }
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var problems = try await QueueAssignments.problems(of: queues, in: division, services)
        problems += try await addressProblems(services)
        let actions: [(field: String, id: String?, output: String)] = [
            ("findByPhone", findByPhone, "matches"), ("findByEmail", findByEmail, "matches"),
            ("findEntry", findEntry, "id"), ("createEntry", createEntry, "id"), ("updateEntry", updateEntry, ""),
            ("findAgent", findAgent, "id"), ("setStatus", setStatus, ""),
        ]
        for (field, id, output) in actions {
            guard let id else {
                if field == "findAgent" {
                    if setStatus != nil { problems.append(FieldProblem("/findAgent", "is required to set the status")) }
                } else if !queues.isEmpty, output == "id" {
                    problems.append(FieldProblem("/\(field)", "is required to log the queues"))
                }
                continue
            }
            guard let contract = try await DataActionRunner(services).contract(of: id, from: division) else {
                problems.append(
                    FieldProblem("/\(field)", "names no data action that is shared or in the same division"))
                continue
            }
            if !output.isEmpty, !contract.outputs.contains(where: { $0.name == output }) {
                problems.append(FieldProblem("/\(field)", "must have the output \(output)"))
            }
        }
        return problems
    }

    private func addressProblems(_ services: Services) async throws -> [FieldProblem] {
        guard let parents = try await services.allowedParents(ofEmbeddedDesktop: desktop) else {
            return [FieldProblem("/desktop", "there is no embedded desktop \"\(desktop)\"")]
        }
        var problems: [FieldProblem] = []
        for (pointer, origin) in [("/crmUrl", crmOrigin), ("/panelUrl", panelOrigin)] where !parents.contains(origin) {
            let form = "must be one site's address without a path, as https://crm.example"
            let missing = "must be an allowed parent of the embedded desktop"
            problems.append(FieldProblem(pointer, origin.isEmpty ? form : missing))
        }
        if sharesHost(with: services.settings.baseURL) || sharesHost(with: crmOrigin) {
            problems.append(FieldProblem("/panelUrl", "must have another host name than Tandem and the CRM"))
        }
        if scriptUrl != nil, scriptOrigin == nil {
            problems.append(FieldProblem("/scriptUrl", "must be an HTTP or HTTPS address with a path"))
        }
        return problems
    }

    /// Compares without the ports, as cookies do.
    func sharesHost(with url: String) -> Bool {
        guard let host = URL(string: panelOrigin)?.host() else { return false }
        return host == URL(string: url)?.host()?.lowercased()
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let store = LogStore(services: services)
        guard new != nil else { return try await store.remove(connector: id, in: transaction) }
        try await store.add(connector: id, in: transaction)
        try await store.retry(connector: id, in: transaction)
    }

    private static func action(_ title: String) -> FieldRule {
        FieldRule(.identifier, title: title, references: "data-actions")
    }
}

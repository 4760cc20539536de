import Accounts
import AppCore
import Hummingbird
import JSONDocuments

/// The page that a CRM frames. It loads the vendor's script, and frames the embedded desktop from another origin.
struct PanelPage {
    let id: String
    let connector: CRMConnector
    /// The origin of the desktop.
    let tandem: String

    /// Vendors add their own query parameters. None of them has an effect here.
    static func route(_ connectors: ConfigurationStore<CRMConnector>) -> Route {
        Route(standard: .get, "/crm-connectors/{id}/panel") { call in
            let services = call.services
            guard call["id"].isIdentifier, let connector = try await connectors.document(call["id"]),
                let parents = try await services.allowedParents(ofEmbeddedDesktop: connector.desktop)
            else { throw Problem.notFound("such CRM connector") }
            let scheme = connector.panelOrigin.prefix { $0 != ":" }
            let requested = AllowedOrigin("\(scheme)://\(call.request.head.authority ?? "")")?.serialized
            guard requested == connector.panelOrigin, !connector.sharesHost(with: services.settings.baseURL) else {
                throw Problem.forbidden(
                    "The panel is served only at its own address, which must have another host name than Tandem. "
                        + "Behind a proxy, pass the Host header on.")
            }
            let page = PanelPage(id: call["id"], connector: connector, tandem: services.settings.baseURL)
            var response = Response(200, Array(page.html.utf8), type: "text/html; charset=utf-8")
            response.headers[.contentSecurityPolicy] = page.policy(parents: parents)
            return response
        }
    }

    private var html: String {
        let settings: JSONValue = [
            "connector": .text(id), "vendor": .text(connector.vendor.rawValue), "crm": .text(connector.crmOrigin),
            "script": .text(connector.script), "tandem": .text(tandem), "desktop": .text(connector.desktop),
            "queues": .list(connector.queues.map(JSONValue.text)), "syncsPresence": .flag(connector.syncsPresence),
            "serverSetsStatus": .flag(connector.setStatus != nil),
        ]
        return """
            <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>Tandem</title><link rel="stylesheet" href="/assets/crm-panel.css">
            <body data-settings="\(settings.encodedText.htmlEscaped)"><script src="/assets/crm-panel.js"></script></html>
            """
    }

    private func policy(parents: [String]) -> String {
        let ancestors = parents.filter { $0 != connector.panelOrigin }.joined(separator: " ")
        return "default-src 'none'; script-src 'self' \(connector.scriptOrigin ?? ""); style-src 'self'; "
            + "connect-src \(connector.crmOrigin); frame-src \(tandem); base-uri 'none'; form-action 'none'; "
            + "frame-ancestors \(ancestors.isEmpty ? "'none'" : ancestors)"
    }
}

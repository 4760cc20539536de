import AppCore
import Campaigns

import Hummingbird
import TandemSDK

/// The content of an unsubscribe link, which works for as long as `keys.secret` stays, whatever happens to the contact.
struct UnsubscribeLink {
    private static let owner = "unsubscribe"

    let address: String
    let campaign: String?

    func url(_ services: Services) -> String {
        let token = services.secrets.seal("\(address) \(campaign ?? "")", for: Self.owner)

        return "\(services.settings.baseURL)\(TandemClient.basePath)/unsubscribe/\(token)"
    }

    static func read(_ token: String, _ services: Services) -> UnsubscribeLink? {

        guard let parts = services.secrets.open(token, for: owner)?.split(separator: " ").map(String.init) else {
            return nil
        }
        return UnsubscribeLink(address: parts[0], campaign: parts.dropFirst().first)
    }
}

/// One-click unsubscribing (RFC 8058). A GET changes nothing, because mail scanners follow links.
struct UnsubscribeRoutes: Sendable {
    private static let style =
        "font-family:system-ui,sans-serif;max-width:30rem;margin:15vh auto;padding:0 1rem;line-height:1.5"

    let ledger: AttemptLedger

    var routes: [Route] {
        [
            Route(standard: .get, "/unsubscribe/{token}") { try await respond($0, confirms: false) },
            Route(standard: .post, "/unsubscribe/{token}") { try await respond($0, confirms: true) },
        ]
    }

    private func respond(_ call: Call, confirms: Bool) async throws -> Response {
        guard let link = UnsubscribeLink.read(call["token"], call.services) else {
            return page(404, "This link is not valid", "<p>Use the link in a newer mail, or reply to the mail.</p>")
        }
        guard confirms else {
            let form =
                "<form method=\"post\"><button style=\"font:inherit;padding:.5rem 1rem\">Unsubscribe</button></form>"
            return page(200, "Unsubscribe", "<p>Stop these mails to \(link.address.htmlEscaped)?</p>\(form)")
        }
        try await ledger.optOut(link.address, on: .email, of: link.campaign)
        return page(200, "You are unsubscribed", "<p>\(link.address.htmlEscaped) will get no more of these mails.</p>")
    }

    private func page(_ status: Int, _ title: String, _ body: String) -> Response {
        let html = """
            <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <meta name="color-scheme" content="light dark"><title>\(title)</title>
            <main style="\(Self.style)"><h1>\(title)</h1>\(body)</main></html>
            """
        var response = Response(status, Array(html.utf8), type: "text/html; charset=utf-8")
        response.headers[.contentSecurityPolicy] =
            "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'"
        return response
    }
}

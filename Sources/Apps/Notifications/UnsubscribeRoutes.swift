import AppCore
import Campaigns
import Hummingbird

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
        let attempt =
            call["token"].isIdentifier ? try await Attempt.read(call["token"], in: call.services.database) : nil
        guard let attempt, attempt.channel == .email, let address = attempt.address else {
            return page(404, "This link no longer works", "<p>Use the link in a newer mail, or reply to the mail.</p>")
        }
        guard confirms else {
            let form =
                "<form method=\"post\"><button style=\"font:inherit;padding:.5rem 1rem\">Unsubscribe</button></form>"
            return page(200, "Unsubscribe", "<p>Stop these mails to \(address.htmlEscaped)?</p>\(form)")
        }
        try await ledger.optOut(address, on: .email, of: attempt.campaign)
        return page(200, "You are unsubscribed", "<p>\(address.htmlEscaped) will get no more of these mails.</p>")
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

import AppCore
import Hummingbird
import WebChat

/// The empty document in which the agent's browser draws the copy.
/// Its policy runs no script, and loads only the site's files.
enum CopyDocument {
    static func route(_ visitors: Visitors) -> Route {
        Route(
            .get, "/widget/deployments/{id}/cobrowse-frame", "Load the frame for the copy of a page",
            access: visitors.site, output: .bytes
        ) { call, deployment in
            guard let settings = deployment.coBrowse else { throw Problem.notFound("co-browse on this deployment") }
            // Of this server only the static files are allowed, because the agent's cookie is valid here.
            let host = call.request.head.authority ?? ""
            let own = ["http://\(host)", "https://\(host)", call.services.settings.baseURL].compactMap {
                AllowedOrigin($0)
            }
            let assets = AllowedOrigin("http://\(host)").map {
                String($0.serialized.trimmingPrefix("http://")) + "/assets/"
            }
            let sources = (deployment.allowedOrigins + settings.assetOrigins).compactMap { text in
                AllowedOrigin(text).flatMap { own.contains(where: $0.covers) ? nil : $0.serialized } ?? assets
            }
            .joined(separator: " ")
            var response = Response(200, Array("<!doctype html>".utf8), type: "text/html; charset=utf-8")
            response.headers[.contentSecurityPolicy] =
                "sandbox allow-same-origin; default-src 'none'; form-action 'none'; "
                + "style-src 'unsafe-inline' \(sources); "
                + "img-src data: \(sources); font-src data: \(sources)"
            response.headers[.named("Referrer-Policy")] = "no-referrer"
            return response
        }
    }
}

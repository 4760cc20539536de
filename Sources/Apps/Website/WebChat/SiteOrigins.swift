import AppCore
import JSONDocuments

/// Checks which sites may call the routes of a deployment or a tracked site.
package struct SiteOrigins: Sendable {
    package static let rule = FieldRule(
        .text(1...300),
        note: "Sites that may embed it: https://shop.example, https://*.example.org, or self for the demo shop.",
        count: 1...50, unique: "")

    static let lengthLimit = 400

    /// Every request has an origin, and parsing uses a regular expression.
    private let origins = ExpiringCache<String, AllowedOrigin?>(lifetime: 3_600, capacity: 10_000)

    package init() {}

    package static func problems(of origins: [String], at pointer: String = "/allowedOrigins") -> [FieldProblem] {
        let form =
            "must be a site's address without a path, as https://shop.example (with xn-- for non-ASCII names), or self"
        return origins.indices.filter { origins[$0] != AllowedOrigin.own && AllowedOrigin(origins[$0]) == nil }
            .map { FieldProblem("\(pointer)/\($0)", form) }
    }

    static func problems(ofCookieDomain domain: String?, among origins: [String]) -> [FieldProblem] {
        guard let domain else { return [] }
        let hosts = origins.compactMap { AllowedOrigin($0)?.serialized.split(separator: ":")[1].dropFirst(2) }
        guard domain.wholeMatch(of: /[a-z0-9\-]+(\.[a-z0-9\-]+)+/) != nil,
            hosts.contains(where: { ".\($0)".hasSuffix(".\(domain)") })
        else {
            return [FieldProblem("/cookieDomain", "must be the domain of an allowed origin, as shop.example")]
        }
        return []
    }

    /// Returns the address of a page without its fragment, or nil unless it is on an allowed origin.
    static func page(_ address: String, among allowed: [String], own: String) -> String? {
        guard let match = address.wholeMatch(of: #/(https?://[^/\\?#@\s]+)(/[!"$-~]*)?(#.*)?/#),
            let origin = AllowedOrigin(String(match.1)),
            allowed.contains(where: { AllowedOrigin($0 == AllowedOrigin.own ? own : $0)?.covers(origin) == true })
        else { return nil }
        return origin.serialized + (match.2 ?? "/")
    }

    /// - Parameter owner: names the list's document in the refusal, as "the deployment 'shop'".
    package func require(_ call: Call, among allowed: [String], of owner: String) throws {
        // Browsers leave the header out only of a GET from this server's own pages.
        let origin = call.request.headers[.origin]
        guard origin.map({ isAllowed($0, by: allowed, call) }) ?? (call.request.method == .get) else {
            let detail = origin.map { "The site \($0.prefix(100)) is not an allowed origin of \(owner)." }
            throw Problem(
                403, "origin-not-allowed", "The origin is not allowed", detail ?? "The Origin header is missing.")
        }
    }

    private func isAllowed(_ text: String, by allowed: [String], _ call: Call) -> Bool {
        if allowed.contains(AllowedOrigin.own), call.isOwn(origin: text) { return true }
        guard let origin = parsed(String(text.prefix(Self.lengthLimit)), call) else { return false }
        return allowed.contains { parsed($0, call)?.covers(origin) ?? false }
    }

    private func parsed(_ text: String, _ call: Call) -> AllowedOrigin? {
        if let known = origins.value(for: text, now: call.services.now) { return known }
        let origin = AllowedOrigin(text)
        origins.set(origin, for: text, now: call.services.now)
        return origin
    }
}

import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Converts between customers and JSON.
enum CustomerBody {
    /// The name of the JSON member that lists the identifiers of a kind.
    static func list(of kind: CustomerIdentifier.Kind) -> String { "\(kind.rawValue)s" }

    static func view(_ view: CustomerView, at now: Instant) -> JSONValue {
        var members =
            JSONValue.fields([
                "id": .text(view.id.key), "createdAt": .time(view.created),
                "name": view.profile.name.map { .text($0) }, "segment": view.profile.segment.map { .text($0) },
                "attributes": ConversationBody.object(view.profile.attributes),
                "consents": .list(view.profile.consents.map(Self.view)),
                "facts": JourneyBody.facts(view, at: now),
                "lastTreatment": view.history.lastTreatment.map { .text($0) },
                "merged": view.merged.isEmpty ? nil : .list(view.merged.map { .text($0.key) }),
                "mergedInto": view.primary.map { .text($0.key) },
            ]).members ?? []
        if !view.profile.divisions.isEmpty {
            members.append(.init("divisions", .list(view.profile.divisions.map(JSONValue.text))))
        }
        for kind in CustomerIdentifier.Kind.allCases {
            let values = view.identifiers.filter { $0.kind == kind }.map { JSONValue.text($0.value) }
            members.append(.init(list(of: kind), .list(values)))
        }
        return .object(members)
    }

    /// Enough of a customer to recognise it in a search result.
    static func match(_ view: CustomerView) -> JSONValue {
        func identifiers(_ kind: CustomerIdentifier.Kind) -> JSONValue {
            .list(view.identifiers.filter { $0.kind == kind }.map { .text($0.value) })
        }
        return .fields([
            "id": .text(view.id.key), "name": view.profile.name.map { .text($0) },
            "segment": view.profile.segment.map { .text($0) }, "emails": identifiers(.email),
            "phones": identifiers(.phone),
        ])
    }

    /// Reads a customer from a body. Fields that the body omits are taken from `before`.
    /// - Throws: a 422 problem that lists every invalid identifier.
    static func read(
        _ body: JSONValue, over before: CustomerView? = nil, country: String?, at now: Instant
    ) throws(Problem) -> (profile: CustomerProfile, identifiers: [CustomerIdentifier]) {
        var problems: [FieldProblem] = []
        var identifiers: [CustomerIdentifier] = []
        for kind in CustomerIdentifier.Kind.allCases {
            guard let texts = body[list(of: kind)]?.list else {
                identifiers += before?.identifiers.filter { $0.kind == kind } ?? []
                continue
            }
            for (index, text) in texts.compactMap(\.text).enumerated() {
                let identifier: CustomerIdentifier
                do {
                    identifier = try CustomerIdentifier(kind, normalizing: text, country: country)
                } catch {
                    // A client can write back an identifier that an earlier release accepted.
                    guard let stored = CustomerIdentifier(kind, text), before?.identifiers.contains(stored) == true
                    else {
                        problems.append(FieldProblem("/\(list(of: kind))/\(index)", error.reason))
                        continue
                    }
                    identifier = stored
                }
                if !identifiers.contains(identifier) { identifiers.append(identifier) }
            }
        }
        guard problems.isEmpty else { throw .invalid(problems) }
        let old = before?.profile ?? CustomerProfile()
        let profile = CustomerProfile(
            name: body["name"]?.text ?? old.name, segment: body["segment"]?.text ?? old.segment,
            attributes: RoutingRequestBody.attributes(body["attributes"]) ?? old.attributes,
            consents: old.consents.joined(with: try consents(body, after: old.consents, at: now)))
        guard profile.consents.count <= Consent.limit else {
            throw .invalid("/consents", "would give the customer more than \(Consent.limit) purposes")
        }
        return (profile, identifiers)
    }

    private static func view(_ consent: Consent) -> JSONValue {
        .fields([
            "purpose": .text(consent.purpose), "granted": .flag(consent.isGranted), "time": .time(consent.time),
            "source": consent.source.map { .text($0) },
        ])
    }

    private static func consents(
        _ body: JSONValue, after known: [Consent], at now: Instant
    ) throws(Problem) -> [Consent] {
        var consents: [Consent] = []
        for (index, item) in (body["consents"]?.list ?? []).enumerated() {
            let purpose = item["purpose"]?.text ?? ""
            // A consent dated in the future would outlast a withdrawal.
            var time = min(now, try JourneyBody.past(item["time"], "/consents/\(index)/time", at: now))
            // An undated consent overrides the previous one, even if that came through a node with a faster clock.
            if item["time"] == nil, let last = known.first(where: { $0.purpose == purpose }) {
                time = max(time, last.time + .microseconds(1))
            }
            consents.append(
                Consent(purpose, isGranted: item["granted"]?.flag ?? false, at: time, source: item["source"]?.text))
        }
        return consents
    }
}

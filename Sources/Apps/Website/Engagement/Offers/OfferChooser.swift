import AppCore
import Foundation
import JSONDocuments
import Languages
import Localization
import TandemSDK
import WebChat

/// An offer for the visitor's page.
struct SiteOffer: APIModel {
    static let rules = [
        "visit": FieldRule(note: "For a chat or a bot: the token that replaces the visit's after an acceptance."),
        "name": FieldRule(note: "What this browser has submitted before, for the chat's form."),
        "decline": FieldRule(note: "The label of the button that declines."),
    ]

    let actionMap: String
    let action: ActionMap.Action
    let title: String
    let text: String
    let button: String?
    let link: String?
    let color: String?
    var visit: String?
    var name: String?
    var email: String?
    let language: String?
    let rightToLeft: Bool?
    let decline: String?
}

extension SiteOffer {
    init(_ map: ActionMap, id: String, color: String?, in tag: LanguageTag, _ catalogue: TextCatalogue) {
        func variant(_ authored: String) -> String { catalogue.text(authored: authored, map.translations, in: tag) }
        actionMap = id
        action = map.action
        title = variant(map.title)
        text = variant(map.text)
        link = map.action == .content ? map.link : nil
        let accept =
            link != nil
            ? CustomerText("Find out more") : map.opensChat ? CustomerText("Start chat") : CustomerText("OK")
        button = map.button.map(variant) ?? catalogue.translation(of: accept, in: tag)
        decline = catalogue.translation(of: CustomerText("No, thanks"), in: tag)
        self.color = color
        language = tag.text
        rightToLeft = tag.isRightToLeft ? true : nil
    }
}

/// Chooses among the offers that are due. A chat is offered only if the router expects an agent in time.
struct OfferChooser: Sendable {
    private let services: Services
    private let deployments: ConfigurationStore<WebDeployment>
    private let hours: OpeningHours
    private let waits = ExpiringCache<[String], Double?>(lifetime: 1, capacity: 10_000)
    private let waitReads = SharedWork<[String], Double?>()
    private let customers = ExpiringCache<[String?], [String: String]>(lifetime: 30, capacity: 10_000)

    init(_ services: Services) {
        self.services = services
        deployments = ConfigurationStore(services)
        hours = OpeningHours(services)
    }

    /// Never fails, because the visitor's events are already stored.
    func offer(
        for visit: Visit, of visitor: TrackedVisitor, on site: Site, canChat: Bool, languages: [LanguageTag]
    ) async -> SiteOffer? {
        for id in visit.dueOffers(site.rules) {
            guard let map = site.rules.maps[id], map.action.isShown, canChat || !map.opensChat else { continue }
            do {
                let deployment = try await deployments.document(
                    site.settings.deployment, usableIn: site.settings.division)
                let catalogue = services.catalogue
                let language =
                    deployment?.language(accepting: languages, catalogue)
                    ?? LanguageTag.best(of: languages, among: [.english] + map.translations.languages) ?? .english
                var offer = SiteOffer(map, id: id, color: deployment?.color, in: language, catalogue)
                guard map.opensChat else { return offer }
                guard let deployment, try await isAvailable(map, on: deployment, for: visit, of: visitor) else {
                    continue
                }
                offer.visit = try VisitToken(visit: visit.id, actionMap: id).signed(services)
                // Never the customer's record: anyone can submit another person's address.
                if site.settings.prefill {
                    offer.name = visitor.name
                    offer.email = visitor.email
                }
                return offer
            } catch {
                services.failures.report("an offer was skipped", error, ["actionMap": "\(id)"])
            }
        }
        return nil
    }

    private func isAvailable(
        _ map: ActionMap, on deployment: WebDeployment, for visit: Visit, of visitor: TrackedVisitor
    ) async throws -> Bool {
        let isOpen = try await hours.isOpen(deployment)
        guard map.action == .chat else { return isOpen || deployment.mediaType != "chat" }
        guard isOpen else { return false }
        var customer: [String: String] = [:]
        if map.usesCustomer, visitor.isIdentified {
            customer = try await customers.value(for: [visitor.email, visitor.phone], now: services.now) {
                try await ActionMap.customerFields(email: visitor.email, phone: visitor.phone, services)
            }
        }
        let queue = map.queue(for: visit, customer: customer)
        let key = [queue, deployment.mediaType] + map.skills
        let wait = try await waits.value(for: key, now: services.now) {
            try await waitReads.value(for: key) { [services] in
                try await services.cluster.client(forChannel: "engagement").estimatedWait(
                    inQueue: queue, mediaType: MediaType(rawValue: deployment.mediaType), skills: map.skills)?.seconds
            }
        }
        return wait.map { $0 <= Double(map.maxWaitSeconds) } ?? false
    }
}

extension ActionMap {
    var usesCustomer: Bool {
        routeByClaim == true && routes.contains { $0.conditions.contains { $0.field.hasPrefix("customer.") } }
    }

    /// Returns the customer's segment and attributes under the names that routes test.
    static func customerFields(email: String?, phone: String?, _ services: Services) async throws -> [String: String] {
        let customer = try await VisitorRecords(services).customer(email: email, phone: phone).found
        var fields: [String: String] = [:]
        for (name, value) in customer?.attributes ?? [:] { fields["customer.\(name)"] = value }
        fields["customer.segment"] = customer?.segment
        return fields
    }

    func queue(for visit: Visit, customer: [String: String]) -> String {
        var fields = visit.fields.merging(customer) { $1 }
        for segment in visit.segments { fields["segment.\(segment)"] = "true" }
        return routes.first { $0.conditions.hold(for: fields) }?.queue ?? queue ?? ""
    }
}

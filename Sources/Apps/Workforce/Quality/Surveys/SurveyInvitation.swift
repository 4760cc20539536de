import AppCore
import Campaigns
import Channels
import Database
import FlowEngine
import Foundation
import JSONDocuments
import Languages
import Localization
import MessageCampaigns
import TandemSDK

/// The message with a survey's link, or the reason why there is none. Only the link's hash is stored.
struct SurveyInvitation {
    static let linkName = "surveyUrl"
    /// A customer who has begun a conversation within this time is taken to be awake.
    private static let awakeSeconds: TimeInterval = 3_600

    private let settings: QualityPolicy.Survey
    private let interaction: QualityInteraction
    private let form: SurveyForm
    private let stores: QualityStores
    private let token = Signer.randomID()
    private var message: SystemMessages.Message?
    private var omission: String?
    /// The digests of the customer's known addresses, any of which can have had an invitation.
    private var otherRecipients: [String] = []

    init?(
        _ settings: QualityPolicy.Survey, after interaction: QualityInteraction, _ conversation: Conversation,
        choice: InvitationChoice?, _ stores: QualityStores
    ) async throws {
        guard let form = try await stores.surveyForms.document(settings.form, in: stores.services.database) else {
            return nil
        }
        self.settings = settings
        self.interaction = interaction
        self.form = form
        self.stores = stores
        guard choice?.isWanted != false else {
            omission = "A flow has decided against an invitation."
            return
        }
        guard try await !DatabaseRollbacks(stores.services).hasOccurred(after: interaction.endedAt) else {
            omission = "The customer may have been invited before the database went back in time."
            return
        }
        var profile: Customer?
        if conversation.customerId != nil, conversation.customerUnverified != true {
            // A customer who is being erased is not found.
            profile = try await stores.cluster.ifPresent { try await $0.customer(ofConversation: conversation.id) }
        }
        var addresses = [
            conversation.customer?["email"], profile?.emails?.first, conversation.customer?["phone"],
            profile?.phones?.first,
        ].compactMap(\.self)
        otherRecipients = (addresses + (profile?.emails ?? []) + (profile?.phones ?? [])).compactMap {
            try? ContactReader.address($0, country: nil).digest
        }
        if let address = choice?.address {
            guard (try? ContactReader.address(address, country: nil)) != nil else {
                omission = "The address from the flow is neither an email address nor an international phone number."
                return
            }
            addresses = [address]
        }
        let chosen = try await stores.services.language(of: conversation)
        let wanted = chosen ?? LanguageTag(attributes: profile?.attributes ?? [:])
        let language = form.language(for: [wanted].compactMap(\.self))
        // Without a known language, the page follows the browser's.
        let query = wanted != nil && form.languages.count > 1 ? "?language=\(language)" : ""
        var values = [
            Self.linkName: "\(stores.services.settings.apiURL)/survey/\(token)\(query)",
            LanguageTag.attribute: language.text,
        ]
        // A caller with a forged number can have given the flow any address.
        let isNamed = conversation.customerProved == true || choice?.address == nil
        values["name"] = (isNamed ? profile?.name : nil) ?? conversation.attributes["visitorName"]
        do {
            message = try await stores.messages.prepare(
                from: settings.account, toOneOf: addresses, template: settings.template, or: standard(in: language),
                values: values, tag: "survey", division: interaction.division)
        } catch let failure as ContactTemplate.Failure {
            omission = "\(failure)"
        }
        try await waitIfAsleep()
    }

    /// Written work can end at any hour, long after the customer has written.
    private mutating func waitIfAsleep() async throws {
        let now = stores.services.now
        let isLive = ["voice", "callback", "chat"].contains(interaction.mediaType)
        let lastSeen = isLive ? interaction.endedAt : interaction.startedAt
        guard now.timeIntervalSince(lastSeen) > Self.awakeSeconds || (!isLive && interaction.direction == "outbound")
        else { return }
        let zone = try await stores.services.timeZone(preferring: nil)
        message?.keepToDaytime(otherwiseIn: zone, now: now)
    }

    private func standard(in language: LanguageTag) -> NoticeContent {
        let catalogue = stores.services.catalogue
        let text = CustomerText(
            "Thank you for contacting us. How did we do? Please tell us: {link}", ["link": "{{\(Self.linkName)}}"])
        return NoticeContent(
            text: catalogue.text(text, in: language),
            subject: catalogue.text(CustomerText("How did we do?"), in: language))
    }

    func send(in transaction: Transaction) async throws {
        let now = stores.services.now
        let recipient = message?.address.digest
        let store = SurveyStore(stores.services, in: transaction)
        var omission = omission
        try await transaction.lock("surveys/\(interaction.conversation)")
        if try await store.hasInvited(forContactOf: interaction) {
            omission = "The conversation was reopened, and the customer has already been invited to rate it."
        } else if let recipient, settings.quietDays > 0 {
            let recipients = Set([recipient] + otherRecipients).sorted()
            for recipient in recipients { try await transaction.lock("surveys/\(recipient)") }
            let start = now - 86_400 * Double(settings.quietDays)
            if try await store.hasInvited(recipients, after: start) {
                omission = "The customer was invited less than \(settings.quietDays) days ago."
            }
        }
        let sent = omission == nil ? message : nil
        if let sent { try await stores.messages.send(sent, in: transaction) }
        let invitation = SurveyStore.Invitation(
            interaction: interaction.id, tokenDigest: sent == nil ? nil : token.digest, message: sent?.id,
            recipient: sent == nil ? nil : recipient,
            form: settings.form, document: form, omission: omission, invitedAt: now,
            expiresAt: now + 86_400 * Double(settings.linkDays))
        try await store.add(invitation)
    }
}

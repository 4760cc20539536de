import AppCore
import BusinessHours
import Database
import Expressions
import Foundation
import JSONDocuments

package enum OutboundChannel: String, Choice {
    case voice, sms, email, whatsapp
}

/// A contact list, the way to reach its contacts, and the limits on doing so.
package struct Campaign: ConfigurationKind {
    struct Order: APIModel, Equatable {
        static let schemaName = "CampaignOrder"
        static let rules = ["column": FieldRule(.text(1...40)), "descending": FieldRule(standard: false)]
        let column: String
        let descending: Bool
    }

    struct Schedule: APIModel {
        static let schemaName = "CampaignSchedule"
        static let rules = [
            "times": FieldRule(
                .identifier, title: "Running hours", note: "By default the organization's opening hours.",
                references: "callable-times"),
            "alwaysOpen": .alwaysOpen,
            "timeZone": FieldRule.timeZone("Of the running hours, and of the day for the abandon rate."),
        ]
        let startsAt: Date?
        let endsAt: Date?
        let times: String?
        let alwaysOpen: Bool?
        let timeZone: String
    }

    package struct Limits: APIModel {
        package static let schemaName = "AttemptLimits"
        package static let rules = [
            "perContact": FieldRule(.integer(1...100), title: "Attempts for each contact", standard: 3),
            "perNumber": FieldRule(.integer(1...100), title: "Attempts for each number"),
            "perDay": FieldRule(
                .integer(1...100), title: "Attempts in 24 hours",
                note: "For each number or address, by all campaigns on this channel."),
            "perWeek": FieldRule(
                .integer(1...100), title: "Attempts in seven days",
                note: "For each number or address, by all campaigns on this channel."),
            "perPersonPerWeek": FieldRule(
                .integer(1...100), title: "Attempts for each person in seven days",
                note: "On all their numbers or addresses together, by all campaigns on this channel."),
        ]
        let perContact: Int
        let perNumber: Int?
        let perDay: Int?
        let perWeek: Int?
        let perPersonPerWeek: Int?

        var weekly: [Int?] { [perWeek, perPersonPerWeek] }
    }

    package static let timeZonePath = ["schedule", "timeZone"]
    package static let info = KindInfo.outbound(
        "campaigns", "Campaigns", "campaign", "Calls or messages to the contacts of a list.")
    package static let lossOnDeletion: String? =
        "Its progress was deleted with it, so it would begin with the first contact again."
    package static let dependentFields = ["sort/*/column"]
    package static let rules = [
        "name": FieldRule(.text(1...200)), "list": FieldRule(.identifier, references: "contact-lists"),
        "queue": FieldRule(.identifier, note: "Its agents take the calls, or the replies.", references: "queues"),
        "script": FieldRule(.identifier, note: "By default the queue's.", references: "agent-scripts"),
        "dialing": FieldRule(note: "For calls. Give this or messaging."),
        "messaging": FieldRule(note: "For SMS, email and WhatsApp."),
        "filter": FieldRule(.text(1...2_000), note: "An expression over the list's columns, as balance > 100."),
        "sort": FieldRule(standard: [], count: 0...4),
        "sortsDynamically": FieldRule(
            title: "Sort dynamically",
            note: "Sorts the whole list again whenever contacts are added or changed. Otherwise new ones go last.",
            standard: false),
        "doNotContactLists": FieldRule(
            .identifier, title: "Required do-not-contact lists",
            note: "These cannot be deleted. All shared lists and those of its division apply without being named.",
            standard: [], count: 0...20, unique: "", references: "do-not-contact-lists"),
        "ignoredDoNotContactLists": FieldRule(
            .identifier, title: "Ignored do-not-contact lists", note: "The campaign contacts their entries.",
            count: 0...20, unique: "", references: "do-not-contact-lists"),
        "optOutList": FieldRule(
            .identifier, title: "Opt-out list",
            note: "Takes opt-outs, and is checked too. Without it, they go on the suppression list.",
            references: "do-not-contact-lists"),
        "consentPurpose": FieldRule(
            .identifier, title: "Required consent",
            note: "Contacts only addresses with a valid consent to this purpose on the campaign's channel.",
            references: "consent-purposes"),
        "callableTimes": FieldRule(
            .identifier, note: "In each contact's time zone. By default 09:00 to 20:00, except for email.",
            references: "callable-times"),
        "anyHour": FieldRule(note: "Also calls and writes at night. It cannot be combined with callableTimes."),
        "allowsDuplicates": FieldRule(note: "Tries each contact, even if another has the same number or address."),
        "ruleSet": FieldRule(.identifier, references: "campaign-rule-sets"), "schedule": FieldRule(standard: [:]),
        "limits": FieldRule(standard: [:]),
        "alwaysRunning": FieldRule(note: "Waits for new contacts instead of completing.", standard: false),
        "division": FieldRule(.identifier),
    ]

    package let name: String
    package let list: String
    package let queue: String?
    package let script: String?
    package let dialing: DialingSettings?
    package let messaging: MessagingSettings?
    let filter: String?
    let sort: [Order]
    let sortsDynamically: Bool
    let doNotContactLists: [String]
    let ignoredDoNotContactLists: [String]?
    let optOutList: String?
    let consentPurpose: String?
    let callableTimes: String?
    let anyHour: Bool?
    let allowsDuplicates: Bool?
    let ruleSet: String?
    let schedule: Schedule
    let limits: Limits
    let alwaysRunning: Bool
    package let division: String?

    package var channel: OutboundChannel { messaging?.channel ?? .voice }
    package var newValues: [String] {
        let isUsed: KeyValuePairs = [
            "/messaging/account": channel == .whatsapp, "/consentPurpose": consentPurpose != nil,
            "/limits/perWeek": limits.perWeek != nil, "/limits/perPersonPerWeek": limits.perPersonPerWeek != nil,
            "/dialing/machineErrorPercent": dialing?.machineErrorPercent != nil,
        ]
        return isUsed.filter(\.value).map(\.key)
    }

    package func forPreviousRelease(_ document: JSONValue) -> JSONValue? {
        guard let dialing, dialing.detectsMachines == nil else { return nil }
        let stated = document["dialing"]?.setting("detectsMachines", to: .flag(dialing.machineAction != nil))
        return document.setting("dialing", to: stated)
    }

    package func problems() -> [FieldProblem] {
        var problems = TimeZone.problems(ofName: schedule.timeZone, at: "/schedule/timeZone")
        if (dialing == nil) == (messaging == nil) {
            problems.append(
                FieldProblem("/dialing", "is required unless there is messaging, and cannot be combined with it"))
        }
        if let start = schedule.startsAt, let end = schedule.endsAt, end <= start {
            problems.append(FieldProblem("/schedule/endsAt", "must be later than startsAt"))
        }
        if anyHour == true, callableTimes != nil {
            problems.append(FieldProblem("/anyHour", "cannot be combined with callableTimes"))
        }
        let lists = ListScope(of: self)
        for (index, id) in lists.ignored.enumerated() where lists.named.contains(id) {
            problems.append(
                FieldProblem("/ignoredDoNotContactLists/\(index)", "is the opt-out list, or in doNotContactLists"))
        }
        return problems
    }

    package func mediaType(sentTo reference: Reference) -> String? {
        channel == .voice ? "voice" : channel == .email ? "email" : "message"
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        try await checks.expectDocument("contact-lists", list, at: "/list")
        guard checks.problems.isEmpty,
            let list = try await ConfigurationStore<ContactList>(services).document(list, in: services.database)
        else { return checks.problems }
        try await checks.expectInCluster("queues", queue, at: "/queue")
        try await checks.expectDocument("agent-scripts", script, at: "/script")
        for (index, id) in doNotContactLists.enumerated() {
            try await checks.expectDocument("do-not-contact-lists", id, at: "/doNotContactLists/\(index)")
        }
        for (index, id) in (ignoredDoNotContactLists ?? []).enumerated() {
            try await checks.expectDocument("do-not-contact-lists", id, at: "/ignoredDoNotContactLists/\(index)")
        }
        try await checks.expectDocument("do-not-contact-lists", optOutList, at: "/optOutList")
        try await checks.expectDocument("consent-purposes", consentPurpose, at: "/consentPurpose")
        try await checks.expectDocument("callable-times", callableTimes, at: "/callableTimes")
        try await checks.expectDocument("callable-times", schedule.times, at: "/schedule/times")
        try await checks.expectDocument("campaign-rule-sets", ruleSet, at: "/ruleSet")
        checks.expect(
            !addressColumns(of: list).isEmpty, "/list",
            "has no column of the type \(channel == .email ? "email" : "phone")")
        for (index, order) in sort.enumerated() {
            checks.expect(
                list.columns.contains { $0.name == order.column }, "/sort/\(index)/column",
                "is not one of the list's columns")
        }
        if let filter {
            checks.expect(at: "/filter", in: list, besides: ["attempt", "now"]) { try CELExpression(filter).references }
        }
        try await dialing?.check(&checks, list: list, hasQueue: queue != nil)
        try await messaging?.check(&checks, list: list)
        return checks.problems
    }

    func addressColumns(of list: ContactList) -> [String] {
        let all = list.names(of: channel == .email ? .email : .phone)
        return messaging?.addressColumn.map { chosen in all.filter { $0 == chosen } } ?? all
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let queue = ContactQueue(campaign: id)
        guard let new else {
            guard try await !CampaignRuns(services).isRunning(id, in: transaction) else {
                throw Problem.conflict("Stop the campaign first.")
            }
            try await MissedMessages(campaign: id, services: services).resolve(in: transaction)
            return try await queue.delete(in: transaction)
        }
        try await CampaignReports.campaign.setName(new.name, of: id, division: new.division, in: transaction)
        guard let old, try await queue.hasStarted(in: transaction) else { return }
        guard old.list == new.list, old.channel == new.channel else {
            throw Problem.invalid(
                old.list == new.list ? "/messaging" : "/list",
                "cannot change once the campaign has started. Create a new campaign")
        }
        if (old.filter, old.sort, old.ruleSet, old.callableTimes, old.consentPurpose, old.limits.weekly) != (
            new.filter, new.sort, new.ruleSet, new.callableTimes, new.consentPurpose, new.limits.weekly
        ) || old.anyHour != new.anyHour {
            try await queue.reconsider(in: transaction)
        }
    }
}

extension KindChecks {
    /// Checks an expression or a template against a list's columns.
    mutating func expect(
        at pointer: String, in list: ContactList, besides others: [String],
        _ references: () throws -> [VariableReference]
    ) {
        do {
            if let problem = list.problem(of: try references(), besides: others) { expect(false, pointer, problem) }
        } catch {
            expect(false, pointer, "is not valid: \(error)")
        }
    }
}

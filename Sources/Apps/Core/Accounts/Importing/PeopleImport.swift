import AppCore
import ConfigurationBatches
import Database
import Imports
import JSONDocuments
import Tables
import TandemSDK

/// Stores the people of a staff sheet one by one, with the rights of the user who imports them.
struct PeopleImport: Sendable {
    private typealias Person = PeopleImporter.Person

    let users: Users
    let author: Principal
    /// How the people who cannot sign in yet are invited; nil if they are not.
    var invitations: PasswordLinks.Delivery?

    private var cluster: TandemClient { users.services.cluster.client(for: author) }

    static func route(_ users: Users) -> Route {
        Route(
            importing: "/people-imports", "Create and update users and their agents from a table",
            access: .permission(.manageUsers),
            query: [
                .optional("role", .identifier, standard: "agent", "Of new users whose row names none."),
                .optional("division", .identifier, "Of new users whose row names none."),
                .optional("queues", .text(0...4_000), "Ids between commas. Of new agents whose row names none."),
                .optional("invite", .choice(["true", "false"]), "Invites the people who cannot sign in yet."),
            ]
        ) { call, author, run in
            let delivery: PasswordLinks.Delivery =
                try await AccountSender.current(call.services) == nil ? .unsent : .sending
            let invites = call.query["invite"] == "true"
            let people = Self(users: users, author: author, invitations: invites ? delivery : nil)
            let catalogue = try await StaffCatalogue(users, cluster: people.cluster)
            guard let role = try? catalogue.references["role"]?.id(of: call.query["role"] ?? "agent") else {
                throw Problem.malformed("The query parameter 'role' must be a built-in or custom role.")
            }
            let queues = try (call.query["queues"] ?? "").split(separator: ",").map { name in
                guard let id = try? catalogue.references["queues"]?.id(of: String(name)) else {
                    throw Problem.malformed(
                        "The query parameter 'queues' names '\(name.prefix(64))', which is no queue.")
                }
                return id
            }
            let rows = try await run.open(
                PeopleImporter(
                    catalogue, role: role, division: call.query["division"], queues: queues, invites: invites,
                    now: call.services.now))
            try await rows.storeEach(predict: { try await people.applyAgent(of: $0, isDryRun: true) }, people.save)
            return NoContent()
        }
    }

    /// The cluster saves the agent while the user's transaction is open, so that a refusal by either changes neither.
    @Sendable func save(_ person: PeopleImporter.Person) async throws -> ImportOutcome {
        let outcome = try await users.exclusively { transaction in
            try await users.roles.requireKnown(person.user.roles, besides: person.previous?.roles, in: transaction)
            let owner = try await users.find(username: person.user.username, in: transaction)?.user.id
            let user = try await users.editing(person.id, by: author, in: transaction) { current in
                guard try current?.json() == person.previous?.json(), owner == current?.id else {
                    throw RowRefusal("The user was changed during the import. Import the row again.")
                }
                try await users.write(person.id, person.user, nil, in: transaction)
            }
            if let user { try await invite(user, in: transaction) }
            return try await applyAgent(of: person, isDryRun: false)
        }
        do {
            for queue in person.queues.subtracting(person.previousQueues).sorted() {
                try await cluster.saveMember(QueueMember(agent: person.id), ofQueue: queue)
            }
            for queue in person.previousQueues.subtracting(person.queues).sorted() {
                _ = try await cluster.ifPresent { try await $0.removeMember(person.id, fromQueue: queue) }
            }
        } catch let error as TandemError where error.status != nil {
            throw RowRefusal("The user and the agent are stored, but not all of the queues: \(error)", field: "queues")
        }
        return outcome
    }

    /// Importing a sheet again does not replace the links that people already have.
    private func invite(_ user: User, in transaction: Transaction) async throws {
        guard let invitations, user.awaitsInvitation,
            try await PasswordLinks(users.services, in: transaction).links(of: user.id).isEmpty
        else { return }
        try await LinkMail(users: users).issue(
            .invitation, to: user.id, as: user.mailAddress == nil ? .unsent : invitations, by: author, in: transaction)
    }

    /// Returns the outcome of the whole row.
    private func applyAgent(of person: Person, isDryRun: Bool) async throws -> ImportOutcome {
        var isChanged = person.queues != person.previousQueues
        if let agent = person.agent {
            let entry = ApplyRequest.Entry(kind: DocumentKind.agents.rawValue, id: person.id, document: agent)
            let request = ApplyRequest(entries: [entry], isDryRun: isDryRun, replaces: false)
            let report = ApplyReport(json: try await cluster.applyConfiguration(document: request.json))
            guard !report.isRefused else { throw RowRefusal(report.items.flatMap(\.errors)) }
            isChanged = isChanged || report.count(.unchanged) < report.items.count
        }
        guard let old = person.previous else { return .created }
        let new = person.user
        return isChanged || old.name != new.name || old.roles != new.roles || old.divisions != new.divisions
            || old.disabled != new.disabled
            ? .updated : .unchanged
    }
}

import AppCore
import Foundation
import Imports
import JSONDocuments
import MailAddresses
import Tables

/// Reads a user, and an agent's settings, from each row of a staff sheet. An empty cell changes nothing.
struct PeopleImporter: Importer {
    struct Person: Sendable {
        let id: String
        let previous: User?
        let user: UserInput
        /// The fields to set. Nil if the user is no agent.
        var agent: JSONValue?
        var queues: Set<String> = []
        var previousQueues: Set<String> = []
    }

    private static let labels = [
        "id": "ID", "firstName": "First name", "lastName": "Last name", "role": "Roles", "division": "Divisions",
    ]
    private static let agentLists = ["skills", "queues", "groups"]
    private static let lists = ["role", "division"] + agentLists
    private static let schema = UserInput.schema
    private static let active = TableField(
        "active", ["is active", "enabled", "status", "account status", "employment status", "aktiv", "actif", "activo"])

    let fields = (StaffSheet.fields + [active]).map {
        ImportField($0, label: labels[$0.id] ?? $0.id.capitalized, isRepeatable: lists.contains($0.id))
    }
    let policy = ImportPolicy(limits: TableLimits(bytes: 8 << 20, rows: 20_000))
    private let catalogue: StaffCatalogue
    private let standardRole: String
    private let standardDivision: String?
    private let standardQueues: Set<String>
    private let invites: Bool
    private let now: Date
    private var marks = WithdrawalMarks()
    private var divisions: Set<String>
    private var linesOfIDs: [String: Int] = [:]
    private var linesOfUsernames: [String: Int] = [:]

    /// The role, the division and the queues are those of new users whose rows name none.
    init(_ catalogue: StaffCatalogue, role: String, division: String?, queues: [String], invites: Bool, now: Date) {
        self.now = now
        self.catalogue = catalogue
        standardRole = role
        standardDivision = division
        standardQueues = Set(queues)
        self.invites = invites
        divisions = catalogue.divisions
    }

    mutating func prepare(_ file: inout ImportFile) {
        marks = WithdrawalMarks(file.table, now: now, ofStaff: true)
        // Sheets often have “Skill 1” and “Skill 2”.
        for field in fields where field.isRepeatable && !file.isChosen(field.name) {
            let numbered = file.freeColumns.filter {
                field.headings.matches(file.table.columns[$0].heading.filter { !$0.isNumber })
            }
            file.mapping[field.name, default: []] += numbered
        }
        if ["id", "email", "username"].allSatisfy({ file.mapping[$0]?.first == nil }) {
            file.refuse("the file needs a column with an email address, a username or an id")
        }
        if file.table.rowCount == 0 { file.refuse("the file has no people") }
    }

    mutating func read(_ row: inout ImportRow) throws -> Person? {
        let written = try WrittenName(in: row)
        let (id, username) = try identify(&row, name: written)
        if let line = linesOfIDs[id.lowercased()] ?? linesOfUsernames[username.lowercased()] {
            throw RowRefusal("Line \(line) has the same id or username.")
        }
        let known = catalogue.name(of: id)
        guard let name = try written?.replacing(known).cleaned ?? known else {
            throw RowRefusal("A new user needs a name.", field: "name")
        }
        let old = catalogue.users[id]
        let named = try divisions(in: &row)
        let usual = (catalogue.agents[id]?["division"]?.text ?? standardDivision).map { [$0] } ?? []
        let user = UserInput(
            username: username, name: name, roles: try roles(in: &row, of: old),
            divisions: named ?? old?.divisions ?? usual,
            disabled: try isDisabled(in: &row, of: old), password: nil,
            email: try email(in: row, of: old, username: username))
        do { _ = try UserInput(json: user.json(), schema: Self.schema) } catch {
            throw RowRefusal(Problem(error).fields)
        }
        if !Set(user.divisions).isSuperset(of: old?.divisions ?? []), !user.divisions.contains("*") {
            row.warn("divisionsRemoved", "Users lose divisions that their rows omit.")
        }
        var person = Person(id: id, previous: old, user: user)
        if catalogue.include(.agent, among: user.roles + (old?.grants.flatMap(\.roles) ?? [])) {
            try addAgent(to: &person, from: row, namesDivisions: named != nil)
            if !person.queues.isSuperset(of: person.previousQueues) {
                row.warn("queuesLeft", "Agents leave the queues that their rows omit.")
            }
        } else if try Self.agentLists.contains(where: { try items($0, in: row, StaffSheet.items)?.isEmpty == false }) {
            row.warn("noAgent", "Queues, skills and groups are ignored for people without the Agent role.")
        }
        if old == nil, !invites {
            row.warn("noPassword", "New users have no password. Invite them, or let them use single sign-on.")
        }
        linesOfIDs[id.lowercased()] = row.line
        linesOfUsernames[username.lowercased()] = row.line
        return person
    }

    func values(of person: Person) -> [String: String] {
        let skills = (person.agent?["skills"]?.list ?? []).map { held in
            [held["skill"]?.text, held["proficiency"]?.encodedText].compactMap(\.self).joined(separator: ":")
        }
        let user = person.user
        let values: [String: [String]] = [
            "id": [person.id], "name": [user.name], "username": [user.username], "role": user.roles,
            "division": user.divisions, "skills": skills, "queues": person.queues.sorted(),
            "groups": person.agent?["groups"]?.list?.compactMap(\.text) ?? [], "active": user.disabled ? ["no"] : [],
        ]
        return values.filter { !$0.value.isEmpty }.mapValues { $0.joined(separator: "; ") }
    }

    /// Finds the row's user by its id or username, and never takes over another person's account.
    private func identify(_ row: inout ImportRow, name: WrittenName?) throws -> (id: String, username: String) {
        func address(_ field: String) throws -> String? {
            guard let text = try row.value(field) else { return nil }
            guard let address = MailAddress(text) else { throw row.refusal(field, "must be one email address") }
            return address.canonical
        }
        let written = try row.value("id")
        let isAddress = written?.contains("@") == true
        let email = try address(isAddress ? "id" : "email")
        let logins = try [row.value("username")?.cleaned, email].compactMap(\.self)
        let owner = logins.compactMap { catalogue.userIDs[$0.lowercased()] }.first
        guard let id = isAddress ? owner : written ?? owner else {
            guard let login = logins.first else { throw RowRefusal("The row has no email address, username or id.") }
            return (try newID(for: email ?? login, name: name?.text), login)
        }
        if let problem = Schema.identifier.problems(of: .text(id)).first { throw row.refusal("id", problem.detail) }
        if let original = catalogue.original(ofID: id) {
            throw row.refusal("id", "looks like the existing id \(original)")
        }
        let username = catalogue.users[id]?.username ?? logins.first ?? id
        if let other = owner ?? catalogue.userIDs[username.lowercased()], other != id {
            throw RowRefusal("The username belongs to the user \(other).", field: "username")
        }
        guard let known = catalogue.name(of: id) else { return (id, username) }
        let isRenamed = !Self.isSame(try name?.replacing(known) ?? known, known)
        if owner == nil, !logins.isEmpty, catalogue.users[id] != nil {
            guard !isRenamed else { throw row.refusal("id", "belongs to \(known), who has another username") }
            row.warn("usernameKept", "Existing users keep their usernames.")
        } else if isRenamed {
            row.warn("renamed", "Existing people are renamed. Check that the ids and addresses are theirs.")
        }
        return (id, username)
    }

    /// Only a new user gets an address: with that of an outdated sheet, another person could reset the password.
    private func email(in row: ImportRow, of old: User?, username: String) throws -> String? {
        guard old == nil, let address = try row.value("email").flatMap(MailAddress.init)?.canonical else { return nil }
        return address == username.lowercased() ? nil : address
    }

    /// An agent of the same name gets the login. If the usual id is another person's, the domain is added.
    private func newID(for login: String, name: String?) throws -> String {
        let ids = [login, login.replacing("@", with: "-")].map(StaffSheet.id)
        for id in ids.map({ catalogue.original(ofID: $0) ?? $0 })
        where id.isIdentifier && linesOfIDs[id.lowercased()] == nil {
            guard let known = catalogue.name(of: id) else { return id }
            guard let name, Self.isSame(name, known) else { continue }
            guard catalogue.users[id] != nil else { return id }
            throw RowRefusal("The user \(id) has this name, but another username. Give the row that id, or a new one.")
        }
        throw RowRefusal("No free id follows from “\(login.prefix(60))”. Give the row an id.", field: "id")
    }

    private static func isSame(_ name: String, _ other: String) -> Bool {
        WrittenName.words(of: name) == WrittenName.words(of: other)
    }

    /// An outdated sheet must not give a leaver's access back, so a row can only disable.
    private func isDisabled(in row: inout ImportRow, of old: User?) throws -> Bool {
        let wasDisabled = old?.disabled ?? false
        let mark = marks.ending(in: row.source)
        let column = mark?.column ?? row.column("active")
        if mark == nil, try marks.isNegative(column) || row.value("active") == nil { return wasDisabled }
        guard let isActive = mark == nil ? WithdrawalMarks.isActive(row.source[column]) : false else {
            throw row.refusal("active", "must be active or inactive; otherwise ignore the column")
        }
        if isActive, wasDisabled { row.warn("staysDisabled", "Disabled users stay disabled until you edit them.") }
        guard !isActive, !wasDisabled else { return wasDisabled }
        guard !catalogue.include(.admin, among: old?.roles ?? []) else {
            throw row.refusal(column: column, "would disable an administrator; edit that user instead")
        }
        row.warn("disabled", "People who are not active are disabled, and cannot sign in.")
        return true
    }

    private func roles(in row: inout ImportRow, of old: User?) throws -> [String] {
        let roles = try ids("role", in: row) ?? old?.roles ?? [standardRole]
        let wasAdministrator = catalogue.include(.admin, among: old?.roles ?? [])
        if catalogue.include(.admin, among: roles) != wasAdministrator {
            guard !wasAdministrator else {
                throw row.refusal("role", "would demote an administrator; edit that user instead")
            }
            row.warn("administrator", "People become administrators, who can see and change everything.")
        }
        if !Set(roles).isSuperset(of: old?.roles ?? []) {
            row.warn("rolesRemoved", "Users lose roles that the file omits.")
        }
        return roles
    }

    /// Spreadsheets capitalize words, and “North” must not become a second division beside “north”.
    private mutating func divisions(in row: inout ImportRow) throws -> [String]? {
        guard let names = try items("division", in: row, StaffSheet.items) else { return nil }
        var found: [String] = []
        for name in names {
            let division = CellLabel.match(name, among: divisions) ?? name
            if !catalogue.divisions.contains(division) {
                row.warn("newDivision", "No queue, agent or user has this division yet. Check its spelling.")
            }
            divisions.insert(division)
            if !found.contains(division) { found.append(division) }
        }
        return found
    }

    private func addAgent(to person: inout Person, from row: ImportRow, namesDivisions: Bool) throws {
        let stored = catalogue.agents[person.id]
        var agent: JSONValue = [:]
        // An agent's own name can be an alias for customers.
        if stored == nil || person.previous == nil || stored?["name"]?.text == person.previous?.name {
            agent = agent.setting("name", to: .text(person.user.name))
        }
        let divisions = person.user.divisions + (person.previous?.grants.flatMap(\.divisions) ?? [])
        if stored == nil || namesDivisions, !divisions.contains("*"),
            !divisions.contains(stored?["division"]?.text ?? "")
        {
            agent = agent.setting("division", to: divisions.first.map(JSONValue.text) ?? JSONValue.null)
        }
        let skills = try items("skills", in: row, StaffSheet.skills)?.map { name, proficiency -> JSONValue in
            let skill: JSONValue = ["skill": .text(try id(of: name, "skills"))]
            guard let proficiency else { return skill }
            guard let level = Double(proficiency), (0...5).contains(level) else {
                throw RowRefusal("The proficiency in “\(name.prefix(60))” must be from 0 to 5.", field: "skills")
            }
            return skill.setting("proficiency", to: .number(level))
        }
        person.agent = try agent.setting("skills", to: skills.map(JSONValue.list))
            .setting("groups", to: ids("groups", in: row).map { .list($0.map(JSONValue.text)) })
        person.previousQueues = catalogue.queuesOfAgents[person.id] ?? []
        let usual = stored == nil ? standardQueues : person.previousQueues
        person.queues = try ids("queues", in: row).map { Set($0) } ?? usual
        guard person.user.disabled else { return }
        // A leaver joins nothing. Leaving takes the agent out of its queues and groups, and records them.
        person.queues = person.previousQueues
        person.agent = person.agent?.setting("groups", to: nil)
    }

    /// Joins the lists in a field's columns. Returns nil if they are all empty.
    private func items<Item>(_ field: String, in row: ImportRow, _ split: (String) -> [Item]?) throws -> [Item]? {
        let lists = try row.columns(field).compactMap {
            try row.read(column: $0, TableRow.text).flatMap { split($0.cleaned) }
        }
        return lists.isEmpty ? nil : Array(lists.joined())
    }

    private func ids(_ field: String, in row: ImportRow) throws -> [String]? {
        var seen: Set<String> = []
        return try items(field, in: row, StaffSheet.items)?.map { try id(of: $0, field) }.filter {
            seen.insert($0).inserted
        }
    }

    private func id(of name: String, _ field: String) throws -> String {
        do { return try catalogue.references[field, default: .init()].id(of: name) } catch {
            let kind = field.dropLast(field.hasSuffix("s") ? 1 : 0)
            throw RowRefusal("The \(kind) “\(name.prefix(60))” \(error.detail).", field: field)
        }
    }
}

import AppCore
import Database
import Expressions
import Foundation
import JSONDocuments
import PhoneNumbers

/// The columns of a list of contacts.
package struct ContactList: ConfigurationKind {
    package struct Column: APIModel, Equatable {
        package enum Kind: String, Choice {
            case text, number, phone, email, timeZone, key, owner, previewOnly
        }

        package static let schemaName = "ContactColumn"
        package static let rules = [
            "name": FieldRule(.text(1...40), note: "Its name in templates, filters and scripts, as firstName."),
            "type": FieldRule(
                note:
                    """
                    A row with a known key replaces that contact's values. An owner is the id of the only agent who \
                    gets the contact.
                    """,
                standard: "text"),
            "heading": FieldRule(.text(1...200), note: "Its heading in files; by default its name."),
        ]

        package let name: String
        package let type: Kind
        let heading: String?
    }

    package static let info = KindInfo.outbound(
        "contact-lists", "Contact lists", "contact list", "The people whom campaigns call or write to.")
    package static let lossOnDeletion: String? = "Its contacts were erased with it. Import them again."
    package static let refusesDeletionInUse = true
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "columns": FieldRule(note: "Phone numbers are tried in this order.", count: 1...50, unique: "name"),
        "country": FieldRule(.text(2...2), note: "Of national numbers, as DE; by default the organization's."),
        "timeZone": FieldRule(
            .text(1...64), note: "For contacts without one of their own, as Europe/Berlin; by default their number's."),
        "personColumn": FieldRule(
            .text(1...40),
            note: "The column, such as a customer number, by which weekly limits find the same person in other lists."),
        "division": FieldRule(.identifier),
    ]
    static let reservedNames = ["contact", "attempt", "now", "unsubscribeUrl"]
    private static let addressLimit = 10

    package let name: String
    package let columns: [Column]
    package let country: String?
    let timeZone: String?
    let personColumn: String?
    package let division: String?

    package func names(of type: Column.Kind) -> [String] { columns.filter { $0.type == type }.map(\.name) }

    package func problems() -> [FieldProblem] {
        var problems = TimeZone.problems(ofName: timeZone, at: "/timeZone") + Self.problems(ofCountry: country)
        for (index, column) in columns.enumerated() {
            if !CELExpression.isVariableName(column.name) || Self.reservedNames.contains(column.name) {
                let reserved = Self.reservedNames.joined(separator: ", ")
                problems.append(
                    FieldProblem(
                        "/columns/\(index)/name",
                        "must be letters, digits and underscores, start with a letter, and be none of \(reserved)"))
            }
            if [.timeZone, .key, .owner, .previewOnly].contains(column.type),
                names(of: column.type).first != column.name
            {
                problems.append(FieldProblem("/columns/\(index)/type", "can be given to only one column"))
            }
        }
        if !(1...Self.addressLimit).contains(names(of: .phone).count + names(of: .email).count) {
            problems.append(
                FieldProblem("/columns", "must have 1 to \(Self.addressLimit) columns of the type phone or email"))
        }
        if let personColumn, !columns.contains(where: { $0.name == personColumn }) {
            problems.append(FieldProblem("/personColumn", "is not one of the list's columns"))
        }
        return problems
    }

    static func problems(ofCountry country: String?) -> [FieldProblem] {
        country.map(PhoneNumber.supports) == false
            ? [FieldProblem("/country", "must be a country's ISO code, as DE")] : []
    }

    /// Returns why an expression or a template cannot be used with this list.
    package func problem(of references: [VariableReference], besides others: [String]) -> String? {
        let known = columns.map(\.name)
        let used = references.compactMap { $0.path[0] == "contact" ? $0.path.dropFirst().first : $0.path[0] }
        guard let unknown = used.first(where: { !(known + others).contains($0) }) else { return nil }
        return "uses \"\(unknown)\", which is not one of the list's columns: \(known.joined(separator: ", "))"
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else {
            try await ContactStore.delete(.list(id), in: transaction)
            try await transaction.query("DELETE FROM contact_batches WHERE list = \(id)")
            return
        }
        if old != nil { try await LeaderMerge.schedule(id, services, in: transaction) }
        try await CampaignReports.list.setName(new.name, of: id, division: new.division, in: transaction)
    }
}

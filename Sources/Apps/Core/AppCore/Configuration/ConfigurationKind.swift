import Database
import JSONDocuments

/// A kind of configuration document. Storage, validation, routes, OpenAPI, audit and the default form follow from this
/// type.
///
/// Stored documents must stay readable: give a new field a default, or make it optional.
package protocol ConfigurationKind: APIModel {
    static var info: KindInfo { get }
    /// Whether a document cannot be deleted while another refers to it.
    static var refusesDeletionInUse: Bool { get }
    /// The fields that name other documents within a longer text. Only for kinds that limit their number.
    static var referringTexts: [ReferenceField] { get }
    /// The paths, as `sort/*/column`, of the fields that name no document but that a change of another one can break.
    /// A document must be safe to run whatever they hold.
    static var dependentFields: [String] { get }
    /// The most bytes of a document.
    static var byteLimit: Int { get }
    /// The path of a field that gets the organization's time zone if a document is saved without it; empty for none.
    static var timeZonePath: [String] { get }
    /// The flag that turns on encryption, if the kind has one.
    static var encryptionFlag: EncryptionFlag? { get }
    /// The rows that are deleted with a document and come back with it, each table after those that it refers to.
    static var parts: [KindPart] { get }
    /// A sentence about the things that a deleted document comes back without.
    static var lossOnDeletion: String? { get }
    /// The changes that neither a restore nor lost writes undo. Set it if the documents decide about access.
    static var lastingChanges: LastingChanges { get }
    /// The division that owns the document; nil shares it with all.
    var division: String? { get }
    /// Describes where the document's secrets are sent. A change discards the stored ones.
    var secretDestination: [String] { get }
    /// The pointers of the values that the ``PreviousRelease`` cannot read.
    var newValues: [String] { get }
    /// Returns the document as it is stored while ``ClusterGateway/isUpgrading()``, or nil if that is the same.
    func forPreviousRelease(_ document: JSONValue) -> JSONValue?
    /// Checks the id under which a document is saved.
    static func problems(ofID id: String) -> [FieldProblem]
    /// Checks references to other things when the document is saved, and again when one of them changes.
    func problems(checkedWith services: Services) async throws -> [FieldProblem]
    /// Finds the expressions and templates that always fail. Only new ones prevent saving.
    func typeProblems(_ services: Services) async throws -> [FieldProblem]
    /// Whether a document is switched off by something other than its own fields, so that its faults raise no alert.
    static func isIdle(_ id: String, _ services: Services) async throws -> Bool
    /// Returns the type of the work that the document sends to a queue, service line or flow that it names.
    func mediaType(sentTo reference: Reference) -> String?
    /// Updates the feature's own tables in the transaction that saves or deletes a document. Throwing refuses the
    /// change.
    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws
}

extension ConfigurationKind {
    package static var refusesDeletionInUse: Bool { false }
    package static var referringTexts: [ReferenceField] { [] }
    package static var dependentFields: [String] { [] }
    package static var byteLimit: Int { Call.jsonLimit }
    package static var timeZonePath: [String] { [] }
    package static var encryptionFlag: EncryptionFlag? { nil }
    package static var parts: [KindPart] { [] }
    package static var lossOnDeletion: String? { nil }
    package static var lastingChanges: LastingChanges { [] }
    package var division: String? { nil }
    package var secretDestination: [String] { [] }
    package var newValues: [String] { [] }
    package func forPreviousRelease(_ document: JSONValue) -> JSONValue? { nil }
    package static func problems(ofID id: String) -> [FieldProblem] { [] }
    package func problems(checkedWith services: Services) async throws -> [FieldProblem] { [] }
    package func typeProblems(_ services: Services) async throws -> [FieldProblem] { [] }
    package static func isIdle(_ id: String, _ services: Services) async throws -> Bool { false }
    package func mediaType(sentTo reference: Reference) -> String? { nil }
    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {}
}

/// The names and permissions of a configuration kind.
package struct KindInfo: Sendable {
    /// The path of its list, as `standard-responses`. It never changes.
    package let path: String
    package let title: String
    package let singular: String
    package let description: String
    let read: Permission
    let write: Permission
    /// Whether users who are limited to some divisions may read the documents that have none.
    let isShared: Bool

    package init(
        path: String, title: String, singular: String, description: String, read: Permission, write: Permission,
        isShared: Bool = true
    ) {
        self.path = path
        self.title = title
        self.singular = singular
        self.description = description
        self.read = read
        self.write = write
        self.isShared = isShared
    }
}

/// A kind with the schema of its form.
struct KindDescription: Sendable {
    let info: KindInfo
    let form: @Sendable () -> JSONValue

    init<Kind: ConfigurationKind>(_ kind: Kind.Type) {
        info = kind.info
        form = { FormSchema.of(Kind.self) }
    }
}

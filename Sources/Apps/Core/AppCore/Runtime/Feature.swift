import Database

/// A part of the applications. It owns its tables, routes and jobs, and registers them here.
package protocol Feature: SendableMetatype {
    /// The name in `parts:` and in the table of migrations. It never changes.
    static var name: String { get }
    /// Whether every instance runs it, whatever `parts:` says.
    static var isRequired: Bool { get }
    /// SQL scripts, in order. Released ones never change.
    static var migrations: [String] { get }
    static var permissions: [Permission] { get }
    /// Tables whose rows stay out of backups, and are empty after a restore.
    static var transientTables: [String] { get }
    /// Transient tables that are also emptied when the database loses writes: old rows would repeat outside effects.
    static var progressTables: [String] { get }
    /// Tables that fill from the cluster by themselves. They are backed up, but their rows do not prevent a restore.
    static var automaticTables: [String] { get }
    /// Tables whose column `id` is a key in the file store. Backups include these files.
    static var fileTables: [String] { get }
    /// Every table of the feature, with its retention period or bound.
    static var storedData: [DataKind] { get }
    /// Queries by name, each of which has a row once a part of the feature is in use. Configuration kinds need none.
    static var usageQueries: [String: String] { get }

    /// Declares the interfaces that it provides to other features, and those that must erase after it. Every instance
    /// uses this, whatever `parts:` says.
    static func declare(in declarations: inout Registry.Declarations)

    /// Returns how to erase and export the feature's data about customers, or nil if it stores none. Every instance
    /// uses this, whatever `parts:` says.
    static func personalData(_ services: Services) -> (any PersonalData)?

    /// Removes or disowns the rows of a deleted user, whose id a new user can get. Every instance uses this, whatever
    /// `parts:` says. The transaction can still roll back, so leave files to a job.
    static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws

    /// Runs once, before the server listens. PostgreSQL may be unavailable, so leave queries to `startupSteps`.
    static func install(in registry: inout Registry, _ services: Services) async throws
}

extension Feature {
    package static var isRequired: Bool { false }
    package static var permissions: [Permission] { [] }
    package static var transientTables: [String] { [] }
    package static var progressTables: [String] { [] }
    package static var automaticTables: [String] { [] }
    package static var fileTables: [String] { [] }
    package static var storedData: [DataKind] { [] }
    package static var usageQueries: [String: String] { [:] }
    package static func declare(in declarations: inout Registry.Declarations) {}
    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {}
}

/// Everything that the features of one instance serve and run.
package struct Registry {
    package var routes: [Route] = []
    package var sockets: [SocketRoute] = []
    package var jobs: [JobKind] = []
    package var feedConsumers: [any FeedConsumer] = []
    /// Tasks that run from the end of the migrations until they are cancelled. A periodic one runs a ``Loop``.
    package var backgroundTasks: [@Sendable () async -> Void] = []
    /// Tasks that also run on an instance that has not reached PostgreSQL yet.
    package var essentialTasks: [@Sendable () async -> Void] = []
    /// Steps that run after the migrations. They are repeated if PostgreSQL fails meanwhile.
    package var startupSteps: [@Sendable () async throws -> Void] = []
    /// The kinds of jobs that each start schedules, with an empty key.
    package var startupJobs: [String] = []
    /// The kinds of `tandemctl apply`. Add a kind after those that it refers to.
    package var batchKinds: [any BatchKind] = []
    /// The further kinds whose documents can be restored.
    package var restorableKinds: [any RestorableKind] = []
    /// The further kinds whose documents name others.
    package var referenceSources: [any ReferenceSource] = []
    /// Returns the origins that may show the web app's page at a path in a frame.
    package var frameAncestors: @Sendable (_ path: String) async throws -> [String] = { _ in [] }
    private(set) var configurationKinds: [KindDescription] = []

    /// Adds the routes, audit and default form of a configuration kind.
    package mutating func add<Kind: ConfigurationKind>(_ store: ConfigurationStore<Kind>) {
        routes += store.routes
        batchKinds.append(store)
        configurationKinds.append(KindDescription(Kind.self))
    }
}

import Database
import FileStorage
import Foundation
import HTTPServing
import Logging
import Synchronization

/// The shared resources of one instance.
package final class Services: Sendable {
    package enum StorePurpose: Sendable {
        case archive, exports
    }

    package let settings: Settings
    package let clock: AppClock
    package let nodeClocks: NodeClocks
    package let database: Database
    package let files: any FileStore
    package let cluster: ClusterGateway
    package let activity: SharedActivity
    package let signer: Signer
    package let secrets: SecretBox
    package let outbound: OutboundClient
    package let hub: Hub
    package let rightsRelay: RightsRelay
    package let scheduler: Scheduler
    package let jobs: JobQueue
    package let failures: FailureLog
    /// The permissions of all features.
    package let permissions: [Permission]
    package let metrics = AppMetrics()
    package let health = HealthChecks()
    let organizationZone = OrganizationZone()
    let featureUsage = FeatureUsage()
    let jobDispatcher: JobDispatcher
    let policy: APIPolicy
    let limiter: ClientLimiter
    let admission: AdmissionGate
    /// Set once, after all features are installed.
    let batchKinds = Mutex<[any BatchKind]>([])
    /// By kind, derived on first use.
    let referenceFields = Mutex<[String: [ReferenceField]]>([:])
    let otherRestorableKinds = Mutex<[any RestorableKind]>([])
    let otherReferenceSources = Mutex<[any ReferenceSource]>([])
    let features: [any Feature.Type]
    let outageSeenAt = Mutex(Date.distantPast)
    let servingSince = Mutex(Date.distantPast)
    private let declarations: Registry.Declarations
    private let authenticator = Mutex<(any SessionAuthenticator)?>(nil)

    init(
        _ settings: Settings, database: Database, features: [any Feature.Type], permissions: [Permission],
        hasTestClock: Bool, logger: Logger
    ) throws {
        self.settings = settings
        self.database = database
        self.features = features
        declarations = Registry.Declarations(features)
        self.permissions = permissions
        policy = settings.api.policy
        limiter = ClientLimiter(policy)
        admission = AdmissionGate(capacity: policy.concurrentRequests)
        clock = AppClock()
        // The test clock moves the nodes and this instance at different moments.
        nodeClocks = NodeClocks(
            servers: hasTestClock ? [] : settings.cluster.nodes, authorityFile: settings.cluster.authority)
        failures = FailureLog(logger: logger)
        scheduler = Scheduler(failures: failures)
        files = try Self.mainStore(settings.files, database)
        cluster = try ClusterGateway(settings, clock: clock, logger: logger)
        activity = SharedActivity(cluster, scheduler: scheduler)
        signer = try Signer(keyFile: settings.keys.secret)
        secrets = SecretBox(signer: signer)
        outbound = OutboundClient(policy: AddressPolicy(allowing: settings.outbound.allowedNetworks))
        hub = Hub(listener: NotificationListener(database), clock: clock)
        rightsRelay = RightsRelay(hub: hub, clock: clock, cluster: cluster, secrets: secrets, failures: failures)
        jobDispatcher = JobDispatcher(hub: hub, clock: clock, scheduler: scheduler)
        jobs = JobQueue(database: database, clock: clock, didCommit: jobDispatcher.didCommit)
    }

    package var now: Date { clock.now }

    /// Set once, by the accounts feature.
    package var sessions: any SessionAuthenticator {
        get {
            guard let sessions = authenticator.withLock({ $0 }) else {
                preconditionFailure("No feature provides sessions")
            }
            return sessions
        }
        set { authenticator.withLock { $0 = newValue } }
    }

    /// Returns the features that have declared this interface, including those that this instance does not run.
    package func providers<Interface>(of interface: Interface.Type) -> [Interface] {
        declarations.providers(of: interface)
    }

    /// The personal data of all features, in the order of erasure.
    var personalData: [any PersonalData] { features.compactMap { $0.personalData(self) } }

    /// The kinds of data of all features, including those that this instance does not run.
    package var storedData: [DataKind] { DataKind.all(of: features) }

    /// The names of Tandem's tables. Its schema can have others.
    package var tables: [String] { storedData.flatMap(\.tables).map(\.name) }

    package func didDeleteUser(_ id: String, in transaction: Transaction) async throws {
        for feature in features { try await feature.didDeleteUser(id, self, in: transaction) }
    }

    /// Checks a reference to a configuration document of another feature.
    package func hasDocument(_ kind: String, _ id: String) async throws -> Bool {
        try await !database.query("SELECT FROM configuration WHERE kind = \(kind) AND id = \(id)").isEmpty
    }

    /// Returns the division of another feature's document, named as `kind/id`. The outer nil means that there is none.
    package func division(ofDocument name: String) async throws -> String?? {
        let name = QualifiedID(name)
        let rows = try await database.query(
            "SELECT division FROM configuration WHERE kind = \(name.kind) AND id = \(name.id)")
        return try rows.first.map { try $0.optional("division") }
    }

    package var hasArchive: Bool { settings.files.archive != nil }
    package var keepsExportsInDatabase: Bool {
        settings.files.database && settings.files.directory == nil && settings.files.exports == nil
    }

    /// Returns a further store. By default it is a subfolder of the main one, or the same bucket or database.
    /// Backups do not include it.
    package func store(for purpose: StorePurpose) throws -> any FileStore {
        if purpose == .exports, keepsExportsInDatabase { return self.files }
        let files = settings.files
        if purpose == .archive, files.database, files.directory == nil, !hasArchive {
            return UnconfiguredStore(setting: "files.archive")
        }
        let standard = Settings.Location(directory: files.directory.map { "\($0)/\(purpose)" }, s3: files.s3)
        return try Self.fileStore(
            (purpose == .archive ? files.archive : files.exports) ?? standard, isFlat: purpose == .exports)
    }

    private static func mainStore(_ files: Settings.Files, _ database: Database) throws -> any FileStore {
        guard files.database else { return try fileStore(.init(directory: files.directory, s3: files.s3)) }
        let store = DatabaseStore(database)
        guard let directory = files.directory else { return store }
        return MovingStore(from: try FolderStore(directory: directory), to: store)
    }

    private static func fileStore(_ settings: Settings.Location, isFlat: Bool = false) throws -> any FileStore {
        guard let s3 = settings.s3 else { return try FolderStore(directory: settings.directory ?? "", isFlat: isFlat) }
        return S3Store(
            endpoint: s3.endpoint, region: s3.region, bucket: s3.bucket,
            accessKey: try Settings.secret(in: s3.accessKeyFile), secretKey: try Settings.secret(in: s3.secretKeyFile))
    }
}

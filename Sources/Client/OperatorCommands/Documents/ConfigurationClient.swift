import APIClient
import ConfigurationBatches
import JSONDocuments

/// The routes of both planes that list kinds, export documents and apply batches.
struct ConfigurationClient: Sendable {
    /// The applications send a batch to the cluster twice: as a dry run, and to commit it.
    private static let timeout = Duration.seconds(240)
    private static let importTimeout = Duration.seconds(7_200)
    private static let pageLimit = 2_000

    private let api: APIClient
    /// Set if `api` reaches the nodes of `make run`, whose applications have another address.
    private var localApplications: APIClient?
    private var serverCount = 1
    private var isStrict = false
    private var isForced = false

    init(api: APIClient) { self.api = api }

    init(_ options: ServerOptions, references: ReferenceOptions? = nil) throws {
        isStrict = references?.strict ?? false
        isForced = references?.force ?? false
        api = try options.client(timeout: Self.timeout)
        localApplications = try options.localApplicationsClient(timeout: Self.timeout)
        serverCount = try options.servers.count
    }

    /// Returns the kinds. It queries the applications only if `names` is `nil` or has one that the cluster lacks.
    func catalogue(covering names: [String]?) async throws -> KindCatalogue {
        func kinds(_ response: APIResponse) throws -> [KindDescriptor] {
            (try Self.body(of: response)["items"]?.list ?? []).map { KindDescriptor(json: $0) }
        }
        let cluster = try kinds(try await send("catalogue", toApplications: false))
        var catalogue = KindCatalogue(cluster: cluster)
        if let names, names.allSatisfy({ name in cluster.contains { $0.matches(name) } }) { return catalogue }
        do {
            let response = try await send("catalogue", toApplications: true)
            if response.status != 404 { catalogue.applications = try kinds(response) }
        } catch let failure as CommandFailure where failure.code == .notReachable && localApplications != nil {
            // The local nodes run without the applications.
        }
        return catalogue
    }

    /// Returns all documents of a kind that the caller may see, or only the one with this id.
    func documents(of kind: KindDescriptor, id: String? = nil, in catalogue: KindCatalogue) async throws -> [JSONValue]
    {
        if let id, !id.isIdentifier { return [] }
        let first = "documents?kind=\(ApplyRun.escaped(kind.id))&limit=500" + (id.map { "&id=\($0)" } ?? "")
        var (path, items) = (first, [JSONValue]())
        for _ in 0..<Self.pageLimit {
            let page = try Self.body(of: try await send(path, toApplications: catalogue.belongsToApplications(kind.id)))
            items += page["items"]?.list ?? []
            guard let cursor = page["nextCursor"]?.text else { return items }
            path = "\(first)&cursor=\(ApplyRun.escaped(cursor))"
        }
        throw CommandFailure(.failed, "The list of \(kind.id) has more than \(Self.pageLimit) pages.")
    }

    func apply(_ request: ApplyRequest, in catalogue: KindCatalogue) async throws -> ApplyReport {
        var request = request
        request.isForced = isForced
        let body = request.json.encoded
        guard body.count <= ApplyRequest.byteLimit, request.entries.count <= ApplyRequest.entryLimit else {
            let limits = "\(ApplyRequest.entryLimit) entries and \(ApplyRequest.byteLimit >> 20) MiB"
            throw CommandFailure(.failed, "One command takes at most \(limits). Nothing was changed.")
        }
        var spansPlanes = request.entries.contains { catalogue.belongsToApplications($0.kind) }
        // Only the applications know whether they use a document of the cluster. They also copy deleted tables.
        let deletes = request.entries.contains { $0.document == nil }
        if isStrict || !spansPlanes && (deletes || localApplications != nil) {
            let all = catalogue.applications == nil ? try await self.catalogue(covering: nil) : catalogue
            spansPlanes = all.applications?.isEmpty == false
            if isStrict, !spansPlanes {
                throw CommandFailure(.failed, "--strict needs the address of tandem-apps. Nothing was changed.")
            }
        }
        return ApplyReport(
            json: try Self.body(
                of: try await send("apply", body, toApplications: spansPlanes, writes: !request.isDryRun)))
    }

    /// Returns the applications' report, which a failed import can have too, and the cause of a failure.
    func importPeople(_ file: [UInt8], query: [String: String]) async throws -> (report: JSONValue, failure: String?) {
        let parameters = query.map { "\($0)=\(ApplyRun.escaped($1))" }.sorted().joined(separator: "&")
        let response: APIResponse
        do {
            response = try await (localApplications ?? api).send(
                "POST", "/api/v1/people-imports?" + parameters, body: file,
                headers: [("Content-Type", "application/octet-stream")], timeout: Self.importTimeout)
        } catch {
            throw CommandFailure(error, doing: "The import was not confirmed")
        }
        let body = try? JSONParser.parse(response.body, valueLimit: response.body.count)
        if let report = body?["report"] { return (report, body?["detail"]?.text) }
        let reasons = TextTable.printable(ApplyRun.reasons(response).joined(separator: "; "))
        let advice = "\nUsers need tandem-apps and the right to manage users. --no-users imports only agents."
        throw CommandFailure(
            .failed, "The import failed: \(reasons)\([401, 403, 404].contains(response.status) ? advice : "")")
    }

    private func send(
        _ path: String, _ body: [UInt8]? = nil, toApplications: Bool, writes: Bool = false
    ) async throws -> APIResponse {
        let server = toApplications ? localApplications ?? api : api
        let target = "/api/v1/\(toApplications ? "app-" : "")configuration/\(path)"
        var mayHaveWritten = false
        func attempt() async throws -> APIResponse {
            try await server.send(
                body == nil ? "GET" : "POST", target, body: body,
                headers: isStrict ? [(ReferencesHeader.name.description, "strict")] : [],
                repeatedBy: ContinuousClock()
            ) {
                mayHaveWritten = writes
            }
        }
        defer {
            if mayHaveWritten {
                Console.complain(
                    "An interrupted attempt may have made some changes. The result is that of the last attempt.")
            }
        }
        do {
            var response = try await attempt()
            // The client takes its servers in turn, and during an upgrade some of them lack these routes.
            for _ in 1..<max(1, serverCount) where response.status == 404 { response = try await attempt() }
            return response
        } catch {
            throw CommandFailure(
                error, doing: writes ? "The changes were not confirmed" : "The configuration could not be read")
        }
    }

    private static func body(of response: APIResponse) throws -> JSONValue {
        if response.status == 200, let body = try? JSONParser.parse(response.body, valueLimit: response.body.count) {
            return body
        }
        let reasons = TextTable.printable(ApplyRun.reasons(response).joined(separator: "; "))
        switch response.status {
        case 200: throw CommandFailure(.failed, "The server's response is not JSON. Check its address.")
        case 401: throw CommandFailure(.failed, "The server does not accept the token: \(reasons)")
        case 404:
            throw CommandFailure(
                .failed,
                "The server has no routes for configuration files; nothing was changed. Check its address. If it runs an "
                    + "older release, name an upgraded node or use the tandemctl of that release.")
        case 504: throw CommandFailure(.timedOut, "The outcome is unknown; run this again to finish: \(reasons)")
        default: throw CommandFailure(.failed, "The server refused the request: \(reasons)")
        }
    }
}

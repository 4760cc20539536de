import HTTPServing
internal import JSONDocuments
import Synchronization

/// The OpenAPI document. It is made at the first request, which many nodes never get.
final class ServedDocument: Sendable {
    private let routes: [Route]
    private let version: String
    private let making = Mutex<Task<ConstantBody, Never>?>(nil)

    init(_ routes: [Route], version: String) {
        self.routes = routes
        self.version = version
    }

    func body() async -> ConstantBody {
        await making.withLock { [routes, version] stored in
            let task = stored ?? Task.detached { ConstantBody(OpenAPIDocument.make(routes, version: version).encoded) }
            stored = task
            return task
        }.value
    }
}

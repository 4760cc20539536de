import CCurl
import Foundation
import Synchronization

/// A libcurl handle that connects only where the ``AddressPolicy`` allows, and keeps its connection open between
/// transfers.
///
/// Proof: its owner runs one operation at a time, and only that operation's thread uses the mutable fields.
package final class CurlSession: @unchecked Sendable {
    package struct Transfer: Sendable {
        /// `CURLE_WRITE_ERROR` if the body is longer than the limit.
        package let code: CURLcode
        package let body: [UInt8]
        /// Describes `code`.
        package let failure: String
    }

    package let handle: UnsafeMutableRawPointer
    private let policy: AddressPolicy
    private let isCancelled = Atomic(false)
    private var received: [UInt8] = []
    private var responseLimit = 0
    private var refusedAddress: String?
    private var hasOpenedSocket = false

    /// - Parameter protocols: the allowed URL schemes, separated by commas.
    package convenience init(protocols: String, policy: AddressPolicy) throws {
        guard let handle = curl_easy_init() else { throw OutboundClient.Failure(description: "libcurl cannot start") }
        self.init(handle, protocols: protocols, policy: policy)
    }

    /// Does not throw, because the optimizer of Swift 6.3 can crash on a class that fails with an `Atomic` half set up.
    private init(_ handle: UnsafeMutableRawPointer, protocols: String, policy: AddressPolicy) {
        self.policy = policy
        self.handle = handle
        curl_set_text(handle, CURLOPT_PROTOCOLS_STR, protocols)
        // With a proxy from the environment, the policy would see only the proxy's address.
        curl_set_text(handle, CURLOPT_PROXY, "")
        curl_set_text(handle, CURLOPT_USERAGENT, "Tandem")
        curl_set_number(handle, CURLOPT_NOSIGNAL, 1)
        // Otherwise a request that has timed out still waits for its name lookup.
        curl_set_number(handle, CURLOPT_QUICK_EXIT, 1)
        curl_set_number(handle, CURLOPT_NOPROGRESS, 0)
        for option in [CURLOPT_WRITEDATA, CURLOPT_OPENSOCKETDATA, CURLOPT_XFERINFODATA] {
            curl_set_pointer(handle, option, Unmanaged.passUnretained(self).toOpaque())
        }
        curl_set_writer(handle) { chunk, _, count, context in
            CurlSession.from(context)?.receive(UnsafeRawBufferPointer(start: chunk, count: count)) ?? 0
        }
        curl_set_socket_opener(handle) { context, _, target in
            target.flatMap { CurlSession.from(context)?.openSocket(to: $0) } ?? -1
        }
        curl_set_progress(handle) { context, _, _, _, _ in
            guard let connection = CurlSession.from(context) else { return 1 }
            return connection.isCancelled.load(ordering: .relaxed) ? 1 : 0
        }
    }

    deinit {
        curl_set_number(handle, CURLOPT_NOPROGRESS, 1)
        curl_easy_cleanup(handle)
    }

    /// Runs an operation that sets options and calls `perform`, on a thread of its own.
    package func run<Value: Sendable>(_ operation: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                // libcurl blocks. On a shared pool of threads, a slow server would delay requests to other servers.
                Thread.detachNewThread {
                    continuation.resume(with: Result(catching: operation))
                }
            }
        } onCancel: {
            isCancelled.store(true, ordering: .relaxed)
        }
    }

    /// Blocks until the transfer ends. Throws only if the task was cancelled.
    package func perform(within timeout: Duration, responseLimit limit: Int) throws -> Transfer {
        responseLimit = limit
        refusedAddress = nil
        hasOpenedSocket = false
        defer { received = [] }
        curl_set_number(handle, CURLOPT_TIMEOUT_MS, max(1, Int(timeout / .milliseconds(1))))
        let code = curl_easy_perform(handle)
        guard code != CURLE_ABORTED_BY_CALLBACK else { throw CancellationError() }
        let refusal = hasOpenedSocket ? nil : refusedAddress.map(AddressPolicy.refusal)
        let late = code == CURLE_OPERATION_TIMEDOUT ? "No response within \(timeout.components.seconds) s" : nil
        return Transfer(
            code: code, body: received, failure: late ?? refusal ?? String(cString: curl_easy_strerror(code)))
    }

    /// Taking less than the whole chunk ends the transfer with `CURLE_WRITE_ERROR`.
    private func receive(_ chunk: UnsafeRawBufferPointer) -> Int {
        let taken = chunk.prefix(responseLimit - received.count)
        received += taken
        return taken.count
    }

    private func openSocket(to target: UnsafePointer<curl_sockaddr>) -> Int32? {
        let address = IPNetwork.text(of: curl_socket_address(target), length: target.pointee.addrlen)
        guard policy.allows(address) else {
            refusedAddress = address
            return nil
        }
        hasOpenedSocket = true
        return socket(
            target.pointee.family, target.pointee.socktype | Int32(SOCK_CLOEXEC.rawValue), target.pointee.protocol)
    }

    private static func from(_ context: UnsafeMutableRawPointer?) -> CurlSession? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }
}

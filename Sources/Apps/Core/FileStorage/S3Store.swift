import CCurl
import Cryptography
import Foundation
import NIOPosix

/// Files in an S3 bucket, addressed by path and signed with Signature Version 4 by libcurl.
package struct S3Store: FileStore {
    private static let timeoutSeconds = 30
    private static let responseLimit = 64 << 20
    /// libcurl blocks, and a slow bucket must not occupy the threads that serve the web app's files.
    private static let threads: NIOThreadPool = {
        curl_global_init(Int(CURL_GLOBAL_SSL))
        let pool = NIOThreadPool(numberOfThreads: 8)
        pool.start()
        return pool
    }()

    private final class Download {
        var bytes: [UInt8] = []
    }

    private let bucketURL: String
    private let region: String
    private let accessKey: String
    private let secretKey: String

    package init(endpoint: String, region: String, bucket: String, accessKey: String, secretKey: String) {
        bucketURL = (endpoint.hasSuffix("/") ? endpoint : endpoint + "/") + bucket
        self.region = region
        self.accessKey = accessKey
        self.secretKey = secretKey
    }

    package func put(_ content: [UInt8], key: String) async throws { _ = try await request("PUT", key, content) }

    package func get(_ key: String) async throws -> [UInt8]? { try await request("GET", key) }

    package func delete(_ key: String) async throws { _ = try await request("DELETE", key) }

    private func request(_ method: String, _ key: String, _ content: [UInt8] = []) async throws -> [UInt8]? {
        let (status, body) = try await Self.threads.runIfActive { try perform(method, key, content) }
        guard !(200..<300).contains(status) else { return body }
        let code = String(decoding: body.prefix(1_024), as: UTF8.self).firstMatch(of: /<Code>(\w+)<\/Code>/)?.1
        guard code != "NoSuchKey" else { return nil }
        throw FileStoreError(description: "S3 responded to \(method) \(bucketURL)/\(key) with \(status) \(code ?? "")")
    }

    private func perform(_ method: String, _ key: String, _ content: [UInt8]) throws -> (Int, [UInt8]) {
        guard let handle = curl_easy_init() else { throw FileStoreError(description: "libcurl cannot start") }
        defer { curl_easy_cleanup(handle) }
        let fields = [
            "x-amz-content-sha256: \(Secrets.hex(Secrets.sha256(content)))", "Content-Type: application/octet-stream",
        ]
        let headers = fields.reduce(nil as UnsafeMutablePointer<curl_slist>?) { curl_slist_append($0, $1) }
        defer { curl_slist_free_all(headers) }
        let download = Download()
        curl_set_text(handle, CURLOPT_URL, "\(bucketURL)/\(key)")
        curl_set_text(handle, CURLOPT_PROTOCOLS_STR, "http,https")
        curl_set_text(handle, CURLOPT_CUSTOMREQUEST, method)
        curl_set_text(handle, CURLOPT_AWS_SIGV4, "aws:amz:\(region):s3")
        curl_set_text(handle, CURLOPT_USERNAME, accessKey)
        curl_set_text(handle, CURLOPT_PASSWORD, secretKey)
        curl_set_number(handle, CURLOPT_NOSIGNAL, 1)
        curl_set_number(handle, CURLOPT_TIMEOUT, Self.timeoutSeconds)
        curl_set_pointer(handle, CURLOPT_HTTPHEADER, headers)
        curl_set_pointer(handle, CURLOPT_WRITEDATA, Unmanaged.passUnretained(download).toOpaque())
        curl_set_writer(handle) { chunk, _, count, context in
            guard let context else { return 0 }
            let download = Unmanaged<Download>.fromOpaque(context).takeUnretainedValue()
            download.bytes += UnsafeRawBufferPointer(start: chunk, count: count)
            return download.bytes.count <= S3Store.responseLimit ? count : 0
        }
        let result = content.withUnsafeBytes { bytes in
            if method == "PUT" {
                curl_set_number(handle, CURLOPT_POSTFIELDSIZE, bytes.count)
                curl_set_pointer(handle, CURLOPT_COPYPOSTFIELDS, bytes.baseAddress)
            }
            return curl_easy_perform(handle)
        }
        guard result == CURLE_OK else {
            throw FileStoreError(description: "\(bucketURL): \(String(cString: curl_easy_strerror(result)))")
        }
        return (curl_response_status(handle), download.bytes)
    }
}

import AppCore
import JSONDocuments

/// The unmasked record of a call's last attempt. Only ``TestReport`` may show it.
struct CallTrace {
    struct Mapped {
        let output: DataAction.Output
        let value: JSONValue?
        /// Why there is no value.
        let note: String?
        let isValid: Bool
    }

    var attempts = 0
    /// The method and URL, or the SQL statement.
    var requestLine: String?
    var requestHeaders: [String: String] = [:]
    var requestBody: [UInt8]?
    var response: OutboundClient.Response?
    /// The response's body if it is JSON, or a database's rows or error.
    var body: JSONValue?
    var mapping: [Mapped] = []
    var secrets: Set<String> = []
    var sensitive: [JSONValue] = []

    mutating func record(_ request: OutboundClient.Request) {
        requestLine = "\(request.method) \(request.url)"
        requestHeaders = request.headers
        requestBody = request.body
    }

    mutating func record(_ response: OutboundClient.Response) {
        self.response = response
        body = response.isTruncated ? nil : try? JSONParser.parse(response.body)
    }
}

extension JSONValue {
    init(headers: [String: String]) {
        self = .object(headers.sorted { $0.key < $1.key }.map { Member($0.key, .text($0.value)) })
    }
}

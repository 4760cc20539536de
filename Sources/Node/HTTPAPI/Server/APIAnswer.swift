import HTTPServing
import HummingbirdCore
internal import JSONDocuments

/// The response of a route.
struct APIAnswer: Sendable {
    enum Content: Sendable {
        case none
        case json(JSONValue)
        case object(any JSONObjectSource & Sendable)
        case constantJSON(ConstantBody)
        case text(String, type: String)
        case stream(ResponseBody)
    }

    var status: Int
    var content: Content
    var headers: [(name: String, value: String)] = []

    init(_ status: Int = 200, _ body: JSONValue) {
        self.status = status
        content = .json(body)
    }

    init(_ status: Int, object: some JSONObjectSource & Sendable) {
        self.status = status
        content = .object(object)
    }

    init(constantJSON body: ConstantBody) {
        status = 200
        content = .constantJSON(body)
    }

    /// - Parameter type: the `Content-Type`.
    init(_ status: Int = 200, text: String, type: String) {
        self.status = status
        content = .text(text, type: type)
    }

    init(_ status: Int = 200, stream: ResponseBody) {
        self.status = status
        content = .stream(stream)
    }

    private init(empty status: Int) {
        self.status = status
        content = .none
    }

    static let noContent = APIAnswer(empty: 204)
    static let notModified = APIAnswer(empty: 304)

    var json: JSONValue? {
        switch content {
        case .json(let value): value
        case .object(let object): object.body
        case .none, .constantJSON, .text, .stream: nil
        }
    }

    func with(_ name: String, _ value: String) -> APIAnswer {
        var answer = self
        answer.headers.append((name, value))
        return answer
    }

    /// A configuration document's version as an entity tag.
    func tagged(_ version: UInt64) -> APIAnswer { with("ETag", "\"\(version)\"") }
}

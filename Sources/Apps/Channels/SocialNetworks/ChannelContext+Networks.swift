import AppCore
import Channels
import Foundation

extension ChannelContext {
    func decodedState<Value: Decodable>(_ name: String) async throws -> Value? {
        guard let text = try await state(name) else { return nil }
        return services.decodeOrReport("\(kind)/\(id)/state") {
            try JSONDecoder().decode(Value.self, from: Data(text.utf8))
        }
    }

    func setState(_ name: String, encoding value: some Encodable) async throws {
        try await setState(name, to: String(decoding: JSONEncoder().encode(value), as: UTF8.self))
    }

    /// Returns a fact about the account, which is requested once for each credential.
    func cached(_ name: String, for credential: String?, load: () async throws -> String) async throws -> String {
        let fingerprint = (credential ?? "").digest
        let stored: [String: String]? = try await decodedState(name)
        if let value = stored?[fingerprint] { return value }
        let value = try await load()
        try await setState(name, encoding: [fingerprint: value])
        return value
    }
}

import AppCore
import Foundation
import JSONDocuments
import TextAnalysis

/// Calls a provider. All calls of one client share one deadline, and texts are masked before they are sent.
package struct ModelClient: Sendable {
    /// The reason why a model gave no usable response. It never quotes a request or a response.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    private static let batchSize = 64
    private static let dimensionLimit = 4_096
    private static let embeddedLength = 2_000

    package let provider: ModelProvider
    private let outbound: OutboundClient
    package private(set) var deadline: ContinuousClock.Instant
    private var failures: FailureLog?

    package init(_ provider: ModelProvider, outbound: OutboundClient, seconds: Int) {
        self.provider = provider
        self.outbound = outbound
        deadline = .now + .seconds(seconds)
    }

    /// - Parameters:
    ///   - seconds: replaces the provider's timeout, for work that no person waits for.
    ///   - limit: the deadline of the larger request.
    package init(
        _ provider: ModelProvider, _ services: Services, seconds: Int? = nil,
        notAfter limit: ContinuousClock.Instant? = nil
    ) {
        self.init(provider, outbound: services.outbound, seconds: seconds ?? provider.timeoutSeconds)
        failures = services.failures
        deadline = min(deadline, limit ?? deadline)
    }

    private var timeLeft: Duration { deadline - .now }

    /// Returns the model's text.
    /// - Parameters:
    ///   - rules: the system message, which must contain no text from customers or articles.
    ///   - input: the user message.
    package func complete(rules: String, input: String, tokens: Int) async throws -> String {
        guard let model = provider.chatModel else { throw Failure(description: "The provider has no chat model.") }
        let messages: JSONValue = [
            ["role": "system", "content": .text(rules)], ["role": "user", "content": .text(Masking.masked(input))],
        ]
        let body: JSONValue = [
            "model": .text(model), "messages": messages, "temperature": 0, "max_tokens": .integer(Int64(tokens)),
        ]
        let response = try await post("chat/completions", body, limit: OutboundClient.responseLimit)
        guard let text = response["choices"]?.list?.first?["message"]?["content"]?.text else {
            throw failure("The response has no text.")
        }
        return Words.cleaned(text, limit: 8 * tokens)
    }

    /// Returns the JSON object in the model's text, which may have a code fence or other text around it.
    package func object(rules: String, input: String, tokens: Int) async throws -> JSONValue {
        let text = try await complete(rules: rules, input: input, tokens: tokens)
        guard let start = text.firstIndex(of: "{"), let end = text.lastIndex(of: "}"), start < end,
            let object = try? JSONParser.parse(Array(text[start...end].utf8))
        else { throw failure("The model's text is not a JSON object.") }
        return object
    }

    /// Returns a vector of length one for each text.
    package func embed(_ texts: [String]) async throws -> [[Float]] {
        guard let model = provider.embeddingModel else {
            throw Failure(description: "The provider has no embedding model.")
        }
        var vectors: [[Float]] = []
        while vectors.count < texts.count {
            let batch: [JSONValue] = texts[vectors.count...].prefix(Self.batchSize).map {
                let text = Words.cleaned(Masking.masked($0), limit: Self.embeddedLength)
                return .text(text.isEmpty ? "." : text)
            }
            let body: JSONValue = ["model": .text(model), "input": .list(batch)]
            let items = try await post("embeddings", body, limit: 16 << 20)["data"]?.list ?? []
            guard items.count == batch.count else { throw failure("The response has the wrong number of embeddings.") }
            for item in items.sorted(by: { $0["index"]?.integer ?? 0 < $1["index"]?.integer ?? 0 }) {
                let vector: [Float] = (item["embedding"]?.list ?? []).map { Float($0.number ?? .nan) }
                let length = vector.reduce(0) { $0 + $1 * $1 }.squareRoot()
                guard length.isNormal, vector.count <= Self.dimensionLimit,
                    vector.count == (vectors.first ?? vector).count
                else {
                    throw failure("An embedding is not a list of up to \(Self.dimensionLimit) numbers like the others.")
                }
                vectors.append(vector.map { $0 / length })
            }
        }
        return vectors
    }

    /// Returns the text of the speech in a WAV file. Audio cannot be masked.
    /// - Parameters:
    ///   - language: an ISO 639-1 code.
    ///   - expected: words that the speaker is likely to use.
    package func transcribe(wav: [UInt8], language: String, expected: [String] = []) async throws -> String {
        guard let model = provider.transcriptionModel else {
            throw Failure(description: "The provider has no transcription model.")
        }
        let boundary = Signer.randomID()
        let start = "--\(boundary)\r\nContent-Disposition: form-data; name="
        let hint = expected.isEmpty ? [] : [("prompt", String(expected.joined(separator: ", ").prefix(400)))]
        let fields = ([("model", model), ("language", language)] + hint).map { "\(start)\"\($0)\"\r\n\r\n\($1)\r\n" }
        let head = fields.joined() + "\(start)\"file\"; filename=\"speech.wav\"\r\nContent-Type: audio/wav\r\n\r\n"
        let body = Array(head.utf8) + wav + Array("\r\n--\(boundary)--\r\n".utf8)
        let response = try await send(
            "audio/transcriptions", body, type: "multipart/form-data; boundary=\(boundary)",
            limit: OutboundClient.responseLimit)
        guard let text = (try? JSONParser.parse(response))?["text"]?.text else {
            throw failure("The response has no text.")
        }
        return Words.cleaned(text, limit: 2_000)
    }

    /// Returns a WAV file of the text.
    package func speak(_ text: String) async throws -> [UInt8] {
        guard let model = provider.speechModel else { throw Failure(description: "The provider has no speech model.") }
        let body: JSONValue = [
            "model": .text(model), "input": .text(Masking.masked(text)), "voice": .text(provider.voice ?? "alloy"),
            "response_format": "wav",
        ]
        let audio = try await send("audio/speech", body.encoded, type: "application/json", limit: 16 << 20)
        guard audio.starts(with: "RIFF".utf8) else { throw failure("The response is not a WAV file.") }
        return audio
    }

    private func post(_ path: String, _ body: JSONValue, limit: Int) async throws -> JSONValue {
        let response = try await send(path, body.encoded, type: "application/json", limit: limit)
        guard let json = try? JSONParser.parse(response, valueLimit: limit) else {
            throw failure("The response is not JSON.")
        }
        return json
    }

    private func send(_ path: String, _ body: [UInt8], type: String, limit: Int) async throws -> [UInt8] {
        guard timeLeft > .milliseconds(50) else { throw failure("The provider's time limit has passed.") }
        var headers = ["Content-Type": type]
        headers["Authorization"] = provider.apiKey.map { "Bearer \($0)" }
        let base = provider.url.hasSuffix("/") ? provider.url : provider.url + "/"
        var request = OutboundClient.Request("POST", base + path, headers: headers, body: body)
        request.responseLimit = limit
        let response: OutboundClient.Response
        do {
            response = try await outbound.send(request, within: timeLeft)
        } catch let error as OutboundClient.Failure {
            throw failure("The request failed: \(error).")
        }
        guard response.status == 200 else { throw failure("The provider responded with status \(response.status).") }
        guard !response.isTruncated else { throw failure("The response is larger than \(limit >> 10) KB.") }
        return response.body
    }

    private func failure(_ reason: String) -> Failure {
        let failure = Failure(description: reason)
        failures?.report("a model gave no usable response", failure, ["provider": "\(provider.name)"])
        return failure
    }
}

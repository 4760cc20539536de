import FlowEngine
import Localization

/// The caller's end of a phone call, as a flow uses it. Every method throws `CancellationError` once the caller is
/// gone.
package protocol CallLine: Sendable {
    /// The language of the call's number or campaign.
    var numberLanguage: LanguageTag { get }
    /// Queues a message, and returns before it is spoken.
    func say(_ message: SpokenMessage) async throws
    /// Gives the call the language that these attributes of its conversation name, if any.
    func followLanguage(in attributes: [String: String]) async
    /// Returns when all that is queued has been spoken.
    func finishSpeaking() async throws
    /// Returns this long after all that is queued has been spoken.
    func pause(seconds: Double) async throws
    /// Returns why the line must not carry a secret; nil if it may.
    func exposure() async throws -> String?
    /// Returns the caller's answer, which may interrupt the question.
    func listen(_ listening: Listening) async throws -> FlowInput
    /// - Parameters:
    ///   - attributes: the conversation's.
    ///   - voice: the language of the request's text; nil for the call's.
    ///   - key: the same when the request is repeated after a crash.
    func perform(
        _ request: CallRequest, attributes: [String: String], voice: LanguageTag?, key: String
    ) async throws -> FlowResult
}

import FlowEngine
import Localization

/// The prompts and key input of a payment.
package protocol Keypad: Sendable {
    var language: LanguageTag { get }
    /// Returns why the line must not carry a card; nil if it may.
    func exposure() async throws -> String?
    /// Speaks the texts, and returns the keys; nil after silence.
    func ask(_ question: CardEntry.Question) async throws -> String?
    func say(_ message: SpokenMessage) async throws
    /// Reports the field that the caller is at, or `charging`.
    func show(stage: String) async
}

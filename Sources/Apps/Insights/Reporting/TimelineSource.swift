import AppCore
import Database
import Foundation

/// A feature that adds entries to the timeline of an interaction.
package protocol TimelineSource: Feature {
    static func timeline(of conversation: String, in transaction: Transaction) async throws -> [TimelineEntry]
}

package struct TimelineEntry: Sendable {
    let time: Date
    let type: String
    let sentence: String
    let agent: String

    /// - Parameters:
    ///   - sentence: `%` stands for the agent's name.
    ///   - agent: the entry is shown to those who may see this agent's part of the conversation.
    package init(_ type: String, at time: Date, _ sentence: String, agent: String) {
        self.time = time
        self.type = type
        self.sentence = sentence
        self.agent = agent
    }
}

import Channels
import Foundation

/// A list that an account polls, such as its mentions or the results of one search.
protocol PostSource {
    /// Unique within the account; the name of the state that holds its cursor.
    var name: String { get }

    /// Passes new items to the intake, and then saves its cursor.
    /// - Parameters:
    ///   - start: where a source without a cursor begins.
    ///   - deadline: after it, only the first page is requested.
    func read(from start: Date, by deadline: ContinuousClock.Instant, _ context: ChannelContext) async throws
}

import JSONDocuments
import TandemSDK

extension TandemEvent {
    /// The number of the new message, if the event announces one.
    package var postedNumber: Int? {
        guard type == "com.tandem.conversation.messagePosted.v1" else { return nil }
        return document["data"]?["number"]?.integer.map { Int($0) }
    }

    /// Whether the event changes only the transcript.
    package var concernsMessage: Bool { postedNumber != nil || type == "com.tandem.conversation.deliveryChanged.v1" }
}

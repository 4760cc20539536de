import AppCore
import JSONDocuments
import TandemSDK

/// A CloudEvent to deliver, from the feed or about the webhook itself.
struct OutgoingEvent {
    let subject: String
    let json: String

    init(_ event: TandemEvent) { (subject, json) = (event.subject, event.json) }

    /// An event of the type `com.tandem.webhook.<name>.v1`.
    init(_ name: String, about webhook: String, data: JSONValue = [:], _ services: Services) {
        subject = "webhook/\(webhook)"
        let event: JSONValue = [
            "specversion": "1.0", "id": .text(Signer.randomID()), "source": .text(services.settings.baseURL),
            "type": .text("com.tandem.webhook.\(name).v1"), "subject": .text(subject),
            "time": .text(TandemJSON.text(of: services.now)), "datacontenttype": "application/json", "data": data,
        ]
        json = event.encodedText
    }
}

/// The built-in sentences of calls. An uploaded prompt is matched by its text, so changing one detaches its prompts.
package enum SpokenText {
    package static let apology = "Sorry, your call could not be connected. Goodbye."
    package static let goodbye = "Goodbye."

    package static let closed = "We are closed at the moment."
    package static let unknownOption = "That is not one of the options."

    package static let recordingNotice = "This call may be recorded."
    package static let recordingQuestion = "May we record this call? To agree, press 1. Otherwise press 2."
    package static let recordingStarted = "This call is now being recorded."

    package static let flowOut = "Sorry, nobody can take your call now. Goodbye."
    package static let queueCallbackOffer = "To keep your place and be called back, press 1."
    package static let queueVoicemailOffer = "To leave a message, press 2."

    package static let closedCallbackOffer = "If you would like us to call you back, press 1."
    package static let ownNumberQuestion =
        "To be called on the number that you are calling from, press 1. For another number, press 2."
    package static let numberQuestion = "Please enter your phone number, followed by the hash key."
    package static let invalidNumber = "That is not a valid phone number."
    package static let callbackRefused = "Sorry, we cannot call that number back. Please hold the line."
    package static let callbackPromise = "Thank you. We will call you back. Goodbye."

    package static let voicemailInstruction =
        "Please leave your message after the tone, and then hang up or press the hash key."
    package static let messageTaken = "Thank you. Goodbye."

    package static let personNotFound = "Sorry, I could not find that person."
    package static let connectingToOperator = "Connecting you to the operator."

    package static let secureEntryStopped = "The secure entry has stopped. Please do not press any more keys."

    package static let agentOffer = "Press 2 to connect to a live agent."
    package static let optOutOffer = "Press 9 to opt out of future calls."
    package static let optedOut = "You will get no more of these calls. Goodbye."

    package static func option(_ name: String, in department: String? = nil, key: String) -> String {
        "For \(name)\(department.map { " in \($0)" } ?? ""), press \(key)."
    }

    package static func connecting(to name: String) -> String { "Connecting you to \(name)." }

    package static func unavailable(_ name: String?) -> String {
        "\(name ?? "This person") is not available. Please leave a message after the tone."
    }

    package static func position(_ position: Int) -> String {
        position == 1 ? "You are next in the queue." : "You are number \(position) in the queue."
    }

    /// Longer waits are rounded up more coarsely, because the estimate is no more exact than that.
    package static func wait(seconds: Double) -> String {
        guard seconds >= 60 else { return "The expected wait is less than a minute." }
        guard seconds <= 3_600 else { return "The expected wait is more than an hour." }
        let step: Double = seconds > 600 ? 5 : 1
        let minutes = Int((seconds / 60 / step).rounded(.up) * step)
        return "The expected wait is about \(minutes == 1 ? "one minute" : "\(minutes) minutes")."
    }
}

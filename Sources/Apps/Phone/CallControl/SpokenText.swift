import Localization

/// The built-in sentences of calls. An uploaded prompt is matched by its text, so changing one detaches its prompts.
package enum SpokenText {
    package static let apology = CustomerText("Sorry, your call could not be connected. Goodbye.")
    package static let interruptionApology = CustomerText("Sorry, your call was interrupted by a technical fault.")
    package static let omission = CustomerText("Sorry, part of this message cannot be played.")
    package static let goodbye = CustomerText("Goodbye.")

    package static let closed = CustomerText("We are closed at the moment.")
    package static let unknownOption = CustomerText("That is not one of the options.")

    package static let recordingNotice = CustomerText("This call may be recorded.")
    package static let recordingQuestion = CustomerText(
        "May we record this call? To agree, press 1. Otherwise press 2.")
    package static let recordingStarted = CustomerText("This call is now being recorded.")

    package static let flowOut = CustomerText("Sorry, nobody can take your call now. Goodbye.")
    package static let nobodyOnQueue = CustomerText("Nobody is available right now.")
    package static let queueCallbackOffer = CustomerText("To keep your place and be called back, press 1.")
    package static let queueVoicemailOffer = CustomerText("To leave a message, press 2.")

    package static let closedCallbackOffer = CustomerText("If you would like us to call you back, press 1.")
    package static let ownNumberQuestion = CustomerText(
        "To be called on the number that you are calling from, press 1. For another number, press 2.")
    package static let numberQuestion = CustomerText("Please enter your phone number, followed by the hash key.")
    package static let invalidNumber = CustomerText("That is not a valid phone number.")
    package static let callbackRefused = CustomerText("Sorry, we cannot call that number back. Please hold the line.")
    package static let callbackPromise = CustomerText("Thank you. We will call you back. Goodbye.")

    package static let voicemailInstruction = CustomerText(
        "Please leave your message after the tone, and then hang up or press the hash key.")
    package static let messageTaken = CustomerText("Thank you. Goodbye.")

    package static let personNotFound = CustomerText("Sorry, I could not find that person.")
    package static let connectingToOperator = CustomerText("Connecting you to the operator.")
    package static let forwardQuestion = CustomerText("This is a forwarded call. To take it, press 1.")

    package static let secureEntryStopped = CustomerText(
        "The secure entry has stopped. Please do not press any more keys.")

    package static let agentOffer = CustomerText("Press 2 to connect to a live agent.")
    package static let optOutOffer = CustomerText("Press 9 to opt out of future calls.")
    package static let optedOut = CustomerText("You will get no more of these calls. Goodbye.")

    /// The defaults of a campaign's and an attendant's texts.
    package static let abandoned = CustomerText(
        "Sorry, none of our agents is free to speak with you. We will try again another time.")
    package static let nameQuestion = CustomerText(
        "Please say the name of the person you are calling, or enter the extension.")
    /// The word with which a caller asks an attendant for the operator.
    package static let operatorName = CustomerText("operator")

    /// The names of the keys # and *.
    package static let hashKey = CustomerText("hash")
    package static let starKey = CustomerText("star")

    /// The sentences that a call's file or a document holds in English.
    private static let storable = [
        apology, goodbye, flowOut, callbackPromise, messageTaken, optedOut, abandoned, nameQuestion,
    ]

    /// Returns the built-in sentence that a stored text is; nil for an author's own text.
    package static func builtIn(_ stored: String) -> CustomerText? { storable.first { $0.english == stored } }

    package static func person(_ name: String, in department: String, key: Int) -> CustomerText {
        CustomerText(
            "For {name} in {department}, press {key}.", ["name": name, "department": department, "key": "\(key)"])
    }

    package static func connecting(to name: String) -> CustomerText {
        CustomerText("Connecting you to {name}.", ["name": name])
    }

    package static func unavailable(_ name: String?) -> CustomerText {
        name.map { CustomerText("{name} is not available. Please leave a message after the tone.", ["name": $0]) }
            ?? CustomerText("This person is not available. Please leave a message after the tone.")
    }

    package static func position(_ position: Int) -> CustomerText {
        position == 1
            ? CustomerText("You are next in the queue.")
            : CustomerText("You are number {position} in the queue.", ["position": "\(position)"])
    }

    /// Longer waits are rounded up more coarsely, because the estimate is no more exact than that.
    package static func wait(seconds: Double) -> CustomerText {
        guard seconds >= 60 else { return CustomerText("The expected wait is less than a minute.") }
        guard seconds <= 3_600 else { return CustomerText("The expected wait is more than an hour.") }
        let step: Double = seconds > 600 ? 5 : 1
        return CustomerText(
            "The expected wait is about one minute.", plural: "The expected wait is about {count} minutes.",
            count: Int((seconds / 60 / step).rounded(.up) * step))
    }
}

extension SpokenText {
    /// The sentences of a card payment.
    package enum Card {
        package static let readBack = CustomerText("You entered:")
        package static let confirmation = CustomerText("If that is correct, press 1. To enter it again, press 2.")
        package static let amountQuestion = CustomerText(
            "Please enter the amount, followed by the hash key. Use star for the decimal point.")
        package static let payInFull = CustomerText("To pay in full, press only the hash key.")
        package static let numberQuestion = CustomerText("Please enter your card number, followed by the hash key.")
        package static let expiryQuestion = CustomerText("Please enter the expiry date as four digits, month and year.")
        package static let codeQuestion = CustomerText("Please enter the card's security code.")

        package static let invalidAmount = CustomerText("That is not a valid amount.")
        package static let aboveDue = CustomerText("That is more than the amount due.")
        package static let invalidNumber = CustomerText("That is not a valid card number.")
        package static let brandRefused = CustomerText("We do not accept that type of card.")
        package static let invalidDate = CustomerText("That is not a valid date.")
        package static let expired = CustomerText("That card has expired.")
        package static let invalidCode = CustomerText("That is not a valid code.")

        package static let processing = CustomerText("Please wait while we process your payment.")
        package static let declined = CustomerText("The payment was declined.")
        package static let unconfirmed = CustomerText(
            "We could not confirm your payment. Please do not pay again until we have checked it.")
        package static let failed = CustomerText("Sorry, we could not take your payment.")

        package static let paidForReference = CustomerText(
            "This amount has already been paid for this reference in the last 24 hours.")
        package static let paidWithCard = CustomerText(
            "A card with the same last four digits has already paid this amount in the last 24 hours.")
        package static let repeatQuestion = CustomerText("To pay it again, press 1. Otherwise press 2.")
        package static let notRepeated = CustomerText("You have not been charged again.")

        package static func amountDue(_ amount: String) -> CustomerText {
            CustomerText("The amount due is {amount}.", ["amount": amount])
        }

        package static func minimum(_ amount: String) -> CustomerText {
            CustomerText("The minimum is {amount}.", ["amount": amount])
        }

        package static func paid(reference: String?) -> CustomerText {
            guard let reference else { return CustomerText("Thank you. Your payment was successful.") }
            return CustomerText(
                "Thank you. Your payment was successful. Your reference is {reference}.", ["reference": reference])
        }
    }
}

extension CallState.CallerTask {
    /// The call's file holds the sentence in English, and it is translated when it is spoken.
    package static func farewell(saying text: CustomerText) -> Self { .farewell(text.english) }
}

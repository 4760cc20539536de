import FlowEngine
import Languages

/// The attributes that a visitor cannot set, because Tandem acts on them or shows them to agents as its own findings.
enum ReservedAttributes {
    private static let names: Set<String> = [
        "script", LanguageRouting.attribute, "routingUnknown", "skillsDropped",
        "customerIdentifier", "customerName", "callerNumber", "dialledNumber", "recordingConsent", "voicemail",
        "paymentResult", "paymentAmount", "paymentCurrency", "paymentTransaction", "paymentCard", "paymentDeclines",
        "campaignAttempt", "notification", "answersChat", "followUpOf", "startedBy", "visibility",
    ]

    static func contain(_ name: String) -> Bool {
        names.contains(name) || name.hasPrefix("crm") || name.hasPrefix(Authentication.attribute)
            || Referral.Attribute(rawValue: name) != nil
    }
}

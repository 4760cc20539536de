import AppCore
import JSONDocuments

/// How the pages of a deployment's sites are shared with agents.
package struct CoBrowseSettings: APIModel {
    package static let rules = [
        "maskedElements": FieldRule(
            .text(1...300),
            note: "CSS selectors of content that agents never get. Password and card fields are always masked.",
            standard: [], count: 0...100, unique: ""),
        "blockedControls": FieldRule(
            .text(1...300), note: "CSS selectors of controls that agents can never use.", standard: [], count: 0...100,
            unique: ""),
        "allowControl": FieldRule(note: "Agents may ask to use the page.", standard: true),
        "assetOrigins": FieldRule(
            .text(1...300), note: "Further hosts of the site's images, fonts and style sheets, as https://cdn.example.",
            standard: [], count: 0...20, unique: ""),
        "chatIdleSeconds": FieldRule(
            .integer(30...86_400), title: "Idle timeout in a chat (seconds)", standard: 900),
        "messagingIdleSeconds": FieldRule(
            .integer(30...86_400), title: "Idle timeout in messaging (seconds)", standard: 120),
    ]

    package let maskedElements: [String]
    package let blockedControls: [String]
    package let allowControl: Bool
    package let assetOrigins: [String]
    package let chatIdleSeconds: Int
    package let messagingIdleSeconds: Int
}

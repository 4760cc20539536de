import AppCore
import CallControl
import Expressions
import Foundation
import JSONDocuments
import Localization
import PhoneSetup

/// How a campaign calls.
package struct DialingSettings: APIModel {
    package enum Mode: String, Choice {
        case preview, progressive, power, predictive, agentless
    }

    package enum MachineAction: String, Choice {
        case hangUp, message, flow, agent
    }

    struct RetryMinutes: APIModel {
        static let rules = [
            "noAnswer": minutes(60), "busy": minutes(60), "failed": minutes(60), "machine": minutes(1_440),
            "abandoned": minutes(4_320),
        ]
        let noAnswer: Int
        let busy: Int
        let failed: Int
        let machine: Int
        let abandoned: Int

        private static func minutes(_ standard: Int64) -> FieldRule {
            FieldRule(.integer(0...525_600), standard: .integer(standard))
        }
    }

    package static let rules = [
        "priority": FieldRule(
            .integer(1...5), note: "Among campaigns with the same agents, 5 is served first.", standard: 3),
        "callerId": FieldRule(
            .text(6...16), title: "Caller ID", note: "A number that customers can call back, as +442079460123."),
        "callerName": FieldRule(.text(1...40)),
        "ringSeconds": FieldRule(.integer(1...120), note: "Many countries require at least 15.", standard: 30),
        "retryMinutes": FieldRule(title: "Minutes until the next attempt", standard: [:]),
        "previewSeconds": FieldRule(
            .integer(1...3_600), note: "Dials a preview after this long, unless the agent has."),
        "reservedAgents": FieldRule(
            .integer(0...1_000), note: "This many free agents are left for inbound work.", standard: 0),
        "lines": FieldRule(.integer(1...1_000), note: "The most calls at once. Required for agentless."),
        "abandonPercent": FieldRule(
            .number(0.1...20, step: nil), title: "Abandon cap (%)",
            note: "Of each day's live answers. For power and predictive.", standard: 3),
        "abandonSeconds": FieldRule(
            .integer(1...60), note: "A person who has no agent after this long is abandoned.", standard: 2),
        "abandonMessage": text(
            "Played instead of an agent. Name your company and its number.",
            standard: .text(SpokenText.abandoned.english)),
        "minimumAgents": FieldRule(
            .integer(1...1_000), note: "With fewer, power and predictive are progressive.", standard: 7),
        "detectsMachines": FieldRule(
            title: "Detect answering machines",
            note: "Not for previews. By default on only for agentless, or with an estimate or another onMachine."),
        "onMachine": FieldRule(title: "When a machine answers", standard: "hangUp"),
        "machineErrorPercent": FieldRule(
            .number(0...100, step: nil), title: "People among detected machines (%)",
            note: "Your estimate, required to hang up on machines where agents take the calls. They count as abandoned."
        ),
        "machineMessage": text("Left after the greeting; by default the message."),
        "machineFlow": FieldRule(.identifier, note: "By default the flow.", references: "flows"),
        "message": text("For agentless: spoken to a person, who can then press 9 to opt out."),
        "transferNumber": FieldRule(.text(2...16), note: "Offered on key 2 after the message."),
        "flow": FieldRule(.identifier, note: "For agentless, in place of the message.", references: "flows"),
        "language": FieldRule(.text(2...5), note: "Of the messages, such as en or en-GB.", standard: "en"),
        "speechProvider": FieldRule(
            .identifier, note: "By default the built-in voice speaks.", references: "model-providers"),
    ]

    package let mode: Mode
    package let priority: Int
    package let callerId: String
    package let callerName: String?
    package let ringSeconds: Int
    let retryMinutes: RetryMinutes
    package let previewSeconds: Int?
    package let reservedAgents: Int
    package let lines: Int?
    package let abandonPercent: Double
    package let abandonSeconds: Int
    package let abandonMessage: String
    package let minimumAgents: Int
    let detectsMachines: Bool?
    let onMachine: MachineAction
    let machineErrorPercent: Double?
    package let machineMessage: String?
    package let machineFlow: String?
    package let message: String?
    package let transferNumber: String?
    package let flow: String?
    package let language: String
    package let speechProvider: String?

    /// Nil without machine detection.
    package var machineAction: MachineAction? {
        let isImplied = mode == .agentless || onMachine != .hangUp || machineErrorPercent != nil
        return mode != .preview && detectsMachines ?? isImplied ? onMachine : nil
    }

    /// Estimates the people among the calls that were taken for machines, and so got no agent.
    func mistakenPeople(amongMachines count: Int) -> Int? {
        guard onMachine != .agent, mode != .agentless else { return nil }
        return machineErrorPercent.map { Int(($0 * Double(count) / 100).rounded()) }
    }

    /// Returns the pause before the next attempt, or nil if the result needs none.
    package func pause(after result: AttemptResult) -> TimeInterval? {
        let minutes: Int? =
            switch result {
            case .noAnswer, .cancelled, .hungUp, .declined: retryMinutes.noAnswer
            case .busy: retryMinutes.busy
            case .failed, .unknown: retryMinutes.failed
            case .machine: retryMinutes.machine
            case .abandoned: retryMinutes.abandoned
            case .badNumber: 0
            default: nil
            }
        return minutes.map { 60 * Double($0) }
    }

    func check(_ checks: inout KindChecks, list: ContactList, hasQueue: Bool) async throws {
        checks.expect(
            callerId.fits(pattern: "\\+[1-9][0-9]{4,14}"), "/dialing/callerId",
            "must be an international number such as +442079460123")
        checks.expect(
            callerName?.allSatisfy { $0.isLetter || $0.isNumber || " .,&'-".contains($0) } != false,
            "/dialing/callerName", "can have only letters, digits, spaces and . , & ' -")
        checks.expect(
            transferNumber?.fits(pattern: "\\+?[0-9]+") != false, "/dialing/transferNumber",
            "must be an international number or an extension")
        checks.expect(
            language.fits(pattern: "[a-z]{2}(-[A-Z]{2})?"), "/dialing/language", "must be a code such as en or en-GB")
        checks.expect(
            hasQueue || (mode == .agentless && flow == nil && [.hangUp, .message].contains(onMachine)), "/queue",
            "is required for agents, and as the fallback of a flow")
        if mode == .agentless {
            checks.expect(lines != nil, "/dialing/lines", "is required for agentless")
            checks.expect(
                (message == nil) != (flow == nil), "/dialing/message",
                "is required unless there is a flow, and cannot be combined with one"
            )
            checks.expect(onMachine != .agent, "/dialing/onMachine", "cannot be agent in an agentless campaign")
        }
        checks.expect(
            machineAction != .hangUp || mode == .agentless || machineErrorPercent != nil,
            "/dialing/machineErrorPercent", "is required to hang up on machines, because some of them are people")
        checks.expect(
            onMachine != .message || machineMessage ?? message != nil, "/dialing/machineMessage",
            "is required to leave a message")
        checks.expect(
            onMachine != .flow || machineFlow ?? flow != nil, "/dialing/machineFlow",
            "is required to run a flow for machines")
        for case (let field, let text?) in [
            ("message", message), ("machineMessage", machineMessage), ("abandonMessage", abandonMessage),
        ] {
            checks.expect(at: "/dialing/\(field)", in: list, besides: []) { try TextTemplate(text).references }
        }
        try await checks.expectDocument("model-providers", speechProvider, at: "/dialing/speechProvider")
        if let tag = LanguageTag(language) {
            try await checks.expectVoice(for: tag, from: speechProvider, at: "/dialing/speechProvider")
        }
    }

    private static func text(_ note: String, standard: JSONValue? = nil) -> FieldRule {
        FieldRule(.text(1...2_000), note: note, standard: standard, widget: .multiline)
    }
}

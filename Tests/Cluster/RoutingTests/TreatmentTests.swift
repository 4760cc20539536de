import Primitives
import Routing
import Testing

/// How customers are treated of whom something is known (CE05, BL2 and BL3), as a value.
@Suite struct TreatmentTests {
    private func centre(_ treatments: [String: Treatment]) -> CentreState {
        var centre = CentreState(key: CentreState.key)
        for (id, treatment) in treatments {
            centre.apply(CentreChange(version: 1, what: .treatment(id, treatment)), at: .zero)
        }
        return centre
    }

    private func treatment(
        _ order: Int32 = 0, _ conditions: Treatment.Condition..., change: (inout Treatment) -> Void = { _ in }
    ) -> Treatment {
        var treatment = Treatment(name: "T")
        (treatment.order, treatment.conditions) = (order, conditions)
        change(&treatment)
        return treatment
    }

    private let mail = NewConversation(queue: sales, media: .email)

    @Test func `the first in order that fits is applied, and no other`() throws {
        let gold = Treatment.Condition(.segment, isOneOf: ["gold"])
        let centre = centre([
            "z-first": treatment(1, gold), "a-second": treatment(2, gold), "b-first": treatment(1, gold),
            "before-all": treatment(0, .init(.segment, isOneOf: ["black"])), "anybody": treatment(9),
        ])
        let facts = try #require(Samples.facts)
        #expect(centre.treatment(of: mail, facts) == "b-first")
        var other = facts
        other.profile.segment = "black"
        #expect(centre.treatment(of: mail, other) == "before-all")
        // Nothing is known of whoever this is.
        #expect(centre.treatment(of: mail, nil) == "anybody")
        var item = mail
        item.media = .workitem
        #expect(centre.treatment(of: item, facts) == nil)
    }

    @Test(arguments: [
        (Treatment.Condition(.repeatContacts, minimum: 2), true), (.init(.repeatContacts, minimum: 3), false),
        (.init(.repeatContacts, maximum: 1), false), (.init(.abandonedContacts, minimum: 1, maximum: 1), true),
        (.init(.pendingInteractions, maximum: 0), true), (.init(.lastTreatment, isOneOf: ["hello"]), true),
        (.init(.lastTreatment, isOneOf: ["gold"]), false),
        (.init(.attribute, name: "tier", isOneOf: ["2", "1"]), true),
        (.init(.attribute, name: "other", isOneOf: ["1"]), false), (.init(.segment, isOneOf: ["silver"]), false),
    ])
    func `a condition holds for what is known`(_ condition: Treatment.Condition, _ holds: Bool) throws {
        var facts = try #require(Samples.facts)
        (facts.contacts, facts.abandoned, facts.lastTreatment) = (2, 1, "hello")
        #expect((centre(["t": treatment(0, condition)]).treatment(of: mail, facts) != nil) == holds)
    }

    @Test func `it changes what the interaction asks, and what it says itself stays`() {
        var work = mail
        work.routing.priority = 5
        work.routing.skills = [SkillRequest(skill: "vip", minimum: 40)]
        work.routing.targets.direct = ben
        let centre = centre([
            "t": treatment {
                ($0.priority, $0.agent, $0.agentMessage) = (.max, ann, "Be kind")
                $0.skills = [SkillRequest(skill: "vip"), SkillRequest(skill: "retention")]
            }
        ])
        centre.treat(&work, nil)
        #expect(work.routing.priority == .max && work.routing.targets.direct == ben)
        #expect(work.routing.skills == [SkillRequest(skill: "vip", minimum: 40), SkillRequest(skill: "retention")])
        #expect(work.treatment?.id == "t" && work.routing.agentMessage == "Be kind" && work.treatment?.message == nil)
    }

    @Test func `what is put into a message is never more than a text`() throws {
        var facts = try #require(Samples.facts)
        func text(_ template: String, _ format: MessageTemplate.Format = .text, known: Bool = true) throws -> String? {
            let message = try MessageTemplate(template, format)
            var work = mail
            centre(["t": treatment { $0.message = message }]).treat(&work, known ? facts : nil)
            return work.treatment?.message
        }
        #expect(try text("Dear {{name|customer}} of {{queue}}") == "Dear Zoë of sales")
        #expect(try text("Dear {{name|customer}}", known: false) == "Dear customer")
        #expect(try text("{{attributes.tier}}{{attributes.none}}{{segment}}!") == "1gold!")
        facts.profile.name = "<b>A&B</b>\r\nBcc: all"
        #expect(try text("{{name}}") == "<b>A&B</b> Bcc: all")
        #expect(try text("<i>{{name}}</i>", .html) == "<i>&lt;b&gt;A&amp;B&lt;/b&gt; Bcc: all</i>")
        // What is put in is not read again.
        facts.profile.name = "{{segment}}"
        #expect(try text("{{name}}") == "{{segment}}")
        // However often a long name is asked for, the message stays one that can be sent.
        facts.profile.name = String(repeating: "<", count: 500)
        #expect(try #require(try text(String(repeating: "{{name}}", count: 500), .html)).count <= 40_000)
        for wrong in ["{{name", "{{}}", "{{card}}", "{{attributes.}}", "{{ name }}"] {
            #expect(throws: MessageTemplate.Failure.self, "\(wrong)") { try MessageTemplate(wrong) }
        }
    }

    @Test func `an email is answered with the acknowledgement, and a chat greeted with the message`() throws {
        let (greeting, answer) = (try MessageTemplate("Hello"), try MessageTemplate("We have it"))
        let centre = centre(["t": treatment { ($0.message, $0.acknowledgement) = (greeting, answer) }])
        for (media, text) in [(MediaType.email, "We have it"), (.message, "We have it"), (.chat, "Hello")] {
            var work = mail
            work.media = media
            centre.treat(&work, nil)
            #expect(work.treatment?.message == text)
        }
    }
}

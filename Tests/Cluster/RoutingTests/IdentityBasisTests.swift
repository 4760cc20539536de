import Primitives
import Routing
import Testing

@Suite struct IdentityBasisTests {
    private func work(_ media: MediaType, _ identifier: String, channel: String? = nil) -> NewConversation {
        let attributes = channel.map { [Attribute("channel", $0), Attribute("account", "shop")] } ?? []
        var work = NewConversation(
            queue: sales, media: media, customer: [Attribute(identifier, "x")], attributes: attributes)
        work.identification = .known(Samples.zoe)
        return work
    }

    @Test func `a conversation without a stored basis gets that of its source`() {
        #expect(work(.voice, "phone").basis == .callerNumber)
        #expect(work(.voice, "externalId").basis == .integration)
        #expect(work(.email, "email", channel: "email").basis == .senderAddress)
        #expect(work(.message, "handle", channel: "sms").basis == .senderAddress)
        #expect(work(.message, "handle", channel: "telegram").basis == .account)
        #expect(work(.chat, "email").basis == .integration)
    }

    @Test(arguments: [IdentityBasis.routedClaim, .senderAddress, .mailVerdict])
    func `format 25 stores only whether a basis is a claim or a proof`(basis: IdentityBasis) {
        var mail = work(.email, "email", channel: "email")
        mail.state(basis, at: .v25)
        #expect(mail.requiredFormat <= .v25)
        #expect(mail.basis.isClaim == basis.isClaim && mail.basis.isProof == basis.isProof)
    }

    @Test func `a proof ends with its interaction and with its link`() {
        var text = work(.message, "phone", channel: "sms")
        text.state(.senderAddress, at: .v26)
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(text, within: .seconds(60)))
        bench.give(.link(Samples.zoe, .flow))
        #expect(bench.state.work?.basis == .flow)
        bench.connected(agent: ann)
        bench.give(.end(by: ann))
        bench.withdrawn(wasConnected: true)
        bench.give(.follow(text, within: .seconds(60)))
        #expect(bench.state.work?.basis == .senderAddress)
        bench.give(.unlink(Samples.zoe, dropping: []))
        #expect(bench.state.work?.statedBasis == nil)
    }
}

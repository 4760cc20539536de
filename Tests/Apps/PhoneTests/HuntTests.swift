import CallControl
import Foundation
import Primitives
import Testing

private let now = Date(timeIntervalSince1970: 1_800_000_000)

/// A user who is on the line. The channel has the user's name.
private func talking(_ user: String) -> Party {
    var party = Party(user: user, now: now)
    party.channel = user
    party.enter(.up, now: now)
    return party
}

/// A guest who stands for these stages of users.
private func hunting(_ stages: [String]...) -> Party {
    var (party, hunt) = (Party(now: now), Hunt())
    hunt.stages = stages.map { users in
        Hunt.Stage(targets: users.map { Hunt.Target(number: nil, user: $0, name: nil, trunks: []) }, seconds: 20)
    }
    (party.hunt, party.phase, party.name) = (hunt, .ringing, "Accounts")
    return party
}

private func directCall(to guest: Party) -> CallState {
    var call = CallState(id: "call", .direct, customer: talking("caller"))
    call.parties[.guest] = guest
    call.settle()
    return call
}

extension CallState {
    fileprivate var ringing: [String] { candidates.compactMap { parties[$0]?.user } }
    fileprivate var bridges: Set<Set<String>> { Set(MediaState(CallLayout(self, nil), of: self).bridges.values) }

    /// Does what a call's loop does after each change. Returns the channels that it would hang up.
    @discardableResult
    fileprivate mutating func settle() -> Set<String> {
        let channels = advanceHunt(now: now) + regroup(now: now)
        for seat in candidates where parties[seat]?.phase == .new {
            let user = parties[seat]?.user
            parties[seat]?.channel = user
            parties[seat]?.enter(.ringing, now: now)
        }
        return Set(channels)
    }

    @discardableResult
    fileprivate mutating func move(
        _ user: String, to phase: Party.Phase, because failure: Party.Failure? = nil
    ) -> Set<String> {
        if let seat = seat(ofUser: user) { parties[seat]?.enter(phase, because: failure, now: now) }
        return settle()
    }
}

struct HuntTests {
    @Test func `the first phone to answer becomes the guest, and the others stop`() {
        var call = directCall(to: hunting(["ann", "bob"], ["cleo"]))
        #expect(call.ringing == ["ann", "bob"])
        #expect(CallLayout(call, nil).activity == .ringing)
        let stopped = call.move("bob", to: .up)
        #expect(stopped == ["ann"])
        #expect(call.guest?.user == "bob" && call.guest?.hunt == nil)
        #expect(call.ringing.isEmpty && call.bridges == [["caller", "bob"]])
    }

    @Test func `a stage ends with its last phone, and the hunt with the most informative failure`() {
        var call = directCall(to: hunting(["ann", "bob"], ["cleo"]))
        call.move("ann", to: .gone, because: .noAnswer)
        #expect(call.seat(ofUser: "cleo") == nil)
        call.move("bob", to: .gone, because: .busy)
        #expect(call.ringing == ["cleo"] && CallStep(call, nil) == nil)
        call.move("cleo", to: .gone, because: .failed)
        #expect(CallStep(call, nil) == .close(cause: Party.Failure.noAnswer.cause))
    }

    @Test func `an overflow precedes voicemail, which precedes a busy signal`() {
        var guest = hunting()
        #expect(CallStep(directCall(to: guest), nil) == .close(cause: Party.Failure.busy.cause))
        guest.hunt?.mailbox = "ann"
        #expect(CallStep(directCall(to: guest), nil) == .detach(.mailbox(user: "ann")))
        guest.hunt?.overflow = "1000"
        #expect(CallStep(directCall(to: guest), nil) == .overflow("1000"))
    }

    @Test func `a caller's hang-up stops every phone`() {
        var call = directCall(to: hunting(["ann", "bob"], ["cleo"]))
        let stopped = call.move("caller", to: .gone)
        #expect(stopped == ["ann", "bob"] && call.ringing.isEmpty)
        #expect(CallStep(call, nil) == .close(cause: 16))
    }
}

struct RegroupTests {
    /// The caller and Ann have talked, and one of them calls Bob.
    private func inviting(as role: CallState.GuestRole, by user: String = "ann") -> CallState {
        var call = directCall(to: talking("ann"))
        call.invite(hunting(["bob"]), as: role, by: user)
        call.settle()
        return call
    }

    @Test func `a consult is aside, and a conference joins all`() {
        var call = inviting(as: .consult)
        #expect(CallLayout(call, nil).activity == .hold)
        #expect(CallLayout(call, nil).sounds == [.member(1): .ringing])
        call.move("bob", to: .up)
        #expect(call.bridges == [["ann", "bob"]] && CallLayout(call, nil).activity == .hold)
        call.guestRole = .conference
        #expect(call.bridges == [["caller", "ann", "bob"]])
    }

    @Test(arguments: ["caller", "ann"])
    func `a transfer releases its user once it is answered`(user: String) {
        var call = inviting(as: .transfer, by: user)
        let released = call.move("bob", to: .up)
        #expect(released == [user])
        #expect(call.bridges == [Set(["caller", "ann", "bob"]).subtracting([user])])
    }

    @Test(arguments: ["caller", "ann"])
    func `a transfer that fails reunites the two`(user: String) {
        var call = inviting(as: .transfer, by: user)
        call.move("bob", to: .gone, because: .busy)
        #expect(call.bridges == [["caller", "ann"]] && call.inviter == nil && CallStep(call, nil) == nil)
    }

    @Test(arguments: ["caller", "ann"])
    func `a transfer keeps ringing after its user has hung up`(user: String) {
        var call = inviting(as: .transfer, by: user)
        let released = call.move(user, to: .gone)
        #expect(released == [user] && call.ringing == ["bob"])
        call.move("bob", to: .up)
        #expect(call.bridges == [Set(["caller", "ann", "bob"]).subtracting([user])])
    }

    @Test(arguments: 1...5)
    func `a call is never closed while two parties are on the line, and leaves no channel behind`(seed: Int) {
        var random = SeededRandom(seed: UInt64(seed))
        for _ in 0..<200 {
            var call = directCall(to: talking("ann"))
            for turn in 0..<30 where CallStep(call, nil) == nil {
                act(on: &call, turn: turn, using: &random)
                let before = call
                let released = call.settle()
                let kept = Set(call.parties.values.compactMap(\.channel))
                #expect(Set(before.parties.values.compactMap(\.channel)).subtracting(kept) == released)
                let transferrer = before.guestRole == .transfer ? before.inviter : nil
                let present = call.parties.filter(\.value.isUp)
                let staying = before.parties.values.filter { $0.isUp && $0.user != transferrer }.compactMap(\.user)
                #expect(Set(present.values.compactMap(\.user)).isSuperset(of: staying))
                guard present.count >= 2 else { continue }
                #expect(CallStep(call, nil) == nil)
                let layout = CallLayout(call, nil)
                for (seat, party) in present where seat != call.holder {
                    let isBridged = call.bridges.contains { $0.contains(party.channel ?? "") }
                    let hearsSound = seat == .customer ? layout.activity != nil : layout.sounds[seat] != nil
                    #expect(isBridged != hearsSound, "\(seat) in \(call)")
                }
            }
        }
    }

    /// Applies one event of a phone, or one command that the call allows.
    private func act(on call: inout CallState, turn: Int, using random: inout SeededRandom) {
        let users = call.parties.values.filter(\.isLive).compactMap(\.user).sorted()
        guard let user = users.randomElement(using: &random), let seat = call.seat(ofUser: user) else { return }
        guard call.parties[seat]?.isUp == true else {
            let answers = Bool.random(using: &random)
            call.parties[seat]?.enter(answers ? .up : .gone, because: answers ? nil : .busy, now: now)
            return
        }
        let (isAnswered, isInviter) = (call.guest?.isUp == true, call.inviter == user && !call.members.isEmpty)
        switch Int.random(in: 0..<10, using: &random) {
        case 0: call.parties[seat]?.enter(.gone, now: now)
        case 1 where isInviter: call.parties[.guest]?.enter(.gone, now: now)
        case 2 where isInviter && isAnswered: call.guestRole = .transfer
        case 3 where !call.isGuestAside: call.holder = call.holder == nil ? seat : nil
        case 4...6 where isInviter && isAnswered: call.guestRole = .conference
        case 7...9 where isAnswered && !call.isGuestAside && call.parties.count < CallState.partyLimit:
            let role: CallState.GuestRole = Int.random(in: 0..<4, using: &random) == 0 ? .transfer : .consult
            call.invite(hunting(["a\(turn)", "b\(turn)"], ["c\(turn)"]), as: role, by: user)
        default: break
        }
    }
}

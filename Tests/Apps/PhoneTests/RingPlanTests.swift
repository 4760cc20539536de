import Accounts
import AppCore
import CallControl
import JSONDocuments
import Primitives
import PhoneSetup
import Testing

/// Each user's id is also the user's extension. The groups have the numbers from 21.
struct RingPlanTests {
    static let users = ["11", "12", "13", "14", "15"]
    static let (hotline, mobile, abroad) = ("+4930123456", "+491701234567", "+442079460123")

    var plan = DialPlan()

    init() throws {
        for user in Self.users {
            plan.staff[user] = StaffMember(id: user, name: user, divisions: [user == "15" ? "sales" : "support"])
            plan.numbers[user] = try document(#""number": "\#(user)", "user": "\#(user)""#) as AssignedNumber
        }
        plan.numbers[Self.hotline] = try document(#""number": "+4930123456", "queue": "support""#) as AssignedNumber
        plan.trunks = try ["a": document(#""host": "a.example""#)]
        plan.plans = try [
            "national": document(#""pattern": "\\+49\\d+""#), "abroad": document(#""pattern": "\\+44\\d+""#),
        ]
        plan.routes = try [
            "home": document(#""plans": ["national"], "trunks": ["a"]"#),
            "sales": document(#""plans": ["abroad"], "trunks": ["a"], "divisions": ["sales"]"#),
        ]
    }

    mutating func forward(_ user: String, _ mode: String, to numbers: [String], isUndisturbed: Bool = false) throws {
        let list = numbers.map { #"{"number": "\#($0)"}"# }.joined(separator: ",")
        let calls = #"{"forwarding": "\#(mode)", "numbers": [\#(list)], "doNotDisturb": \#(isUndisturbed)}"#
        plan.profiles[user] = try StaffProfile(
            json: JSONParser.parse(Array(#"{"user": "\#(user)", "calls": \#(calls)}"#.utf8)))
    }

    mutating func group(_ number: String, _ order: String, of members: [String], overflow: String) throws {
        let fields = #""order": "\#(order)", "members": \#(members), "overflow": "\#(overflow)""#
        plan.groups[number] = try document(fields) as RingGroup
        plan.numbers[number] = try document(#""number": "\#(number)", "ringGroup": "\#(number)""#) as AssignedNumber
    }

    func hunt(_ number: String, excluding present: Set<String> = []) -> Hunt? {
        var random = SeededRandom(seed: 1)
        return plan.hunt(for: plan.destination(of: number, from: nil), excluding: present, using: &random)
    }

    func stages(_ number: String) -> [[String]] {
        hunt(number)?.stages.map { $0.targets.compactMap(\.number) } ?? []
    }

    @Test func `a user without a profile rings for 20 seconds, and has voicemail`() {
        #expect(stages("11") == [["11"]])
        #expect(hunt("11")?.stages.first?.seconds == 20 && hunt("11")?.mailbox == "11")
        #expect(hunt(Self.hotline) == nil)
    }

    @Test(arguments: [
        ("off", [["11"]]), ("unanswered", [["11"], ["12"], ["13"]]), ("together", [["11", "12", "13"]]),
        ("always", [["12"], ["13"]]),
    ])
    mutating func `the mode decides when the numbers ring`(mode: String, expected: [[String]]) throws {
        try forward("11", mode, to: ["12", "13"])
        #expect(stages("11") == expected)
        #expect(hunt("11")?.mailbox == "11")
    }

    @Test mutating func `a forward uses the routes of the user who set it`() throws {
        try forward("11", "always", to: [Self.abroad, Self.mobile])
        #expect(stages("11") == [[Self.mobile]])
        try forward("15", "always", to: [Self.abroad])
        try forward("12", "always", to: ["15"])
        #expect(stages("12") == [[Self.abroad]])
    }

    @Test mutating func `do not disturb silences a user's phone and forwards, also in a group`() throws {
        try forward("11", "unanswered", to: ["12"], isUndisturbed: true)
        try group("21", "inOrder", of: ["13", "11", "12"], overflow: Self.hotline)
        #expect(stages("11").isEmpty && hunt("11")?.mailbox == "11")
        #expect(stages("21") == [["13"], ["12"]] && hunt("21")?.overflow == Self.hotline)
    }

    @Test mutating func `any forwarding ends, and rings nobody twice and nobody who is on the call`() throws {
        var random = SeededRandom(seed: 5)
        let own = Self.users + ["21", "22"]
        let numbers = own + [Self.hotline, Self.mobile, Self.abroad, "99"]
        func some(_ all: [String]) -> [String] {
            let count = Int.random(in: 1...3, using: &random)
            return Array(all.shuffled(using: &random).prefix(count))
        }
        for _ in 0..<300 {
            for user in Self.users {
                let mode = some(["off", "unanswered", "together", "always"])[0]
                let isUndisturbed = Int.random(in: 0..<8, using: &random) == 0
                try forward(user, mode, to: some(numbers), isUndisturbed: isUndisturbed)
            }
            for number in ["21", "22"] {
                let order = some(["together", "inOrder", "random"])[0]
                try group(number, order, of: some(Self.users), overflow: some(numbers)[0])
            }
            let caller = some(Self.users)[0]
            for number in own {
                let result = try #require(hunt(number, excluding: [caller]))
                let rung = result.stages.flatMap(\.targets).compactMap(\.number)
                #expect(rung.count == Set(rung).count && !rung.contains(caller))
                #expect(rung.allSatisfy { !plan.handling(of: $0).doNotDisturb })
                #expect(result.stages.allSatisfy { !$0.targets.isEmpty })
                #expect(result.mailbox == (Self.users.contains(number) ? number : nil))
            }
        }
    }
}

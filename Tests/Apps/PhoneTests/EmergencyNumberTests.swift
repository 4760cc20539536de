import Accounts
import CallControl
import Foundation
import PhoneSetup
import Testing

struct EmergencyNumberTests {
    private var plan = DialPlan()

    init() throws {
        plan.country = "GB"
        plan.staff = ["ann": StaffMember(id: "ann", name: "Ann", divisions: ["north"])]
        for id in ["a-pbx", "general", "north", "south"] { plan.trunks[id] = try document(#""host": "a.example""#) }
        plan.trunks["off"] = try document(#""host": "a.example", "enabled": false"#)
    }

    private func call(_ number: String) -> Party? { plan.emergencyCall(to: number, by: "ann", now: .distantPast) }

    @Test(
        arguments: [
            ("GB", ["112", "999"]), ("DE", ["110", "112"]), ("US", ["112", "911"]), ("AU", ["000", "112"]),
            ("FR", ["15", "112"]), (nil, ["112", "911", "999"]),
        ] as [(String?, [String])])
    mutating func `each country has its own emergency numbers`(country: String?, numbers: [String]) {
        plan.country = country

        #expect(["000", "15", "110", "112", "911", "999", "1120", "+112"].filter { call($0) != nil } == numbers)
    }

    @Test mutating func `without a location every enabled trunk is tried, those of the caller's routes first`() throws {
        plan.routes = try [
            "a": document(#""plans": ["p"], "trunks": ["south"], "divisions": ["south"]"#),
            "b": document(#""plans": ["p"], "trunks": ["off", "general"]"#),
            "c": document(#""plans": ["p"], "trunks": ["north", "general"], "divisions": ["north"]"#),
        ]

        #expect(call("9 9 9")?.trunks == ["north", "general", "south", "a-pbx"])
    }

    @Test mutating func `a location also serves the national numbers that it does not list`() throws {
        let fields = #""address": "1 Way", "numbers": ["999"], "callerId": "+442079460199", "alertedUsers": ["ann"]"#
        plan.locations = try ["london": document(#"\#(fields), "trunks": ["south"]"#)]
        #expect(call("112")?.trunks == ["south"])
        #expect(call("112")?.emergency?.callerID == "+442079460199")

        plan.locations = try ["london": document(#"\#(fields), "trunks": ["off"]"#)]
        #expect(call("999")?.trunks == ["a-pbx", "general", "north", "south"])
    }

    @Test mutating func `an extension with the digits of an emergency number is not offered to colleagues`() throws {
        plan.numbers = try [
            "112": document(#""number": "112", "user": "ann""#), "4711": document(#""number": "4711", "user": "ann""#),
        ]

        #expect(plan.shortestNumbers == ["ann": "4711"])
    }
}

import PhoneSetup
import Testing

struct TrunkTests {
    private func trunk(_ fields: String) throws -> Trunk {
        try document(#""host": "a.example", "transport": "udp", "authentication": "address", \#(fields)"#)
    }

    @Test(arguments: [
        (#""plusPrefix": "00""#, "DE", "+4930123456", "004930123456", "+4930123456"),
        (#""plusPrefix": "", "callerIdFormat": "digits""#, "DE", "+4930123456", "4930123456", "4930123456"),
        (#""dialFormat": "national", "callerIdFormat": "national""#, "DE", "+4930123456", "030123456", "030123456"),
        (#""dialFormat": "national", "plusPrefix": "00""#, "DE", "+442079460100", "00442079460100", "+442079460100"),
        (#""dialFormat": "national", "nationalPrefix": "1""#, "US", "+12025550123", "12025550123", "+12025550123"),
        (#""dialFormat": "national", "nationalPrefix": """#, "IT", "+390612345678", "0612345678", "+390612345678"),
        (#""dialFormat": "national", "callerIdFormat": "national""#, "DE", "112", "112", "112"),
    ])
    func `numbers leave in the formats of the trunk`(
        fields: String, country: String, number: String, dialled: String, callerID: String
    ) throws {
        let dialing = try trunk(fields).dialing("a", number: number, callerID: number, country: country)
        #expect(dialing.endpoint == "PJSIP/\(dialled)@trunk~a")
        #expect(dialing.callerID == callerID)
    }

    @Test func `a call to the account is for the number in its headers, or else for the trunk's own`() throws {
        var plan = DialPlan()
        plan.country = "DE"
        plan.numbers = try ["+4930123456": document(#""number": "+4930123456""#)]
        let registered = try trunk(#""registers": true, "username": "7001@b.example", "callerId": "+4930999999""#)
        #expect(["7001", "s", "+4930123456"].map(registered.isAddressedByAccount) == [true, true, false])
        let numbers = [["+4940555555", "030123456"], ["+4940555555"], ["7001"]].map {
            plan.dialledNumber(among: $0, addressedTo: "7001", on: registered)
        }
        #expect(numbers == ["030123456", "+4940555555", "+4930999999"])
    }

    @Test func `a name that resolves late or never leaves the other sources alone`() throws {
        var plan = DialPlan()
        plan.trunks = try ["a": trunk(#""addresses": ["x.example", "192.0.2.0/24", "192.0.2.9"]"#)]
        let sections = SIPEndpoints.configuration(of: plan).split(separator: "[").filter { $0.contains("=identify") }
        let matches = sections.map { $0.split(separator: "\n").filter { $0.hasPrefix("match=") } }
        #expect(matches == [["match=192.0.2.0/24", "match=192.0.2.9"], ["match=x.example"]])
    }
}

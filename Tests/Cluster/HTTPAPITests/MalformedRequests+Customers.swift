extension MalformedRequestTests {
    private static let all = "/api/v1/customers"
    private static let nobody = "\(all)/p-00000000000000000000000000"

    private static func treatment(_ name: String, _ condition: String, _ fields: [String]) -> Case {
        Case(
            name: name, method: "PUT", path: "/api/v1/treatments/new",
            body: text(#"{"name":"N","conditions":[\#(condition)]}"#), status: 422,
            pointers: fields.map { $0.isEmpty ? "/conditions/0" : "/conditions/0/\($0)" })
    }

    static let customers: [Case] = [
        Case(
            name: "identifiers that are none", method: "POST", path: all,
            body: text(#"{"emails":["ann@example.org","ann"],"phones":["030 123"]}"#), status: 422,
            pointers: ["/emails/1", "/phones/0"], detail: "must be an address, as ann@example.org"),
        Case(
            name: "an identifier twice", method: "POST", path: all, body: text(#"{"handles":["@ann","@ann"]}"#),
            status: 422,
            pointers: ["/handles/1"]),
        Case(name: "all customers", method: "GET", path: all, status: 400),
        Case(name: "customers by two identifiers", method: "GET", path: "\(all)?email=a@b.c&handle=x", status: 400),
        Case(name: "customers by no number", method: "GET", path: "\(all)?phone=call", status: 400),
        Case(name: "nobody's identifier", method: "POST", path: "\(all)/resolve", body: text("{}"), status: 422),
        Case(
            name: "an address that is none", method: "POST", path: "\(all)/resolve", body: text(#"{"email":"ann"}"#),
            status: 422,
            pointers: ["/email"]),
        Case(name: "customer that can be none", method: "GET", path: "\(all)/ann", status: 404),
        Case(name: "customer whom nobody met", method: "GET", path: nobody, status: 404),
        Case(name: "change of nobody", method: "PATCH", path: nobody, body: text(#"{"name":"Ann"}"#), status: 404),
        Case(
            name: "merging nobody", method: "POST", path: "\(nobody)/merge", body: text(#"{"customer":"x"}"#),
            status: 404),
        Case(name: "audit of two kinds", method: "GET", path: "/api/v1/audit?customer=a&agent=b", status: 400),
        Case(name: "a backup behind nothing", method: "GET", path: "/api/v1/cluster/backups?cursor=x", status: 400),
        Case(
            name: "keys that nobody has read", method: "POST", path: "/api/v1/cluster/backups/keys/written",
            body: text(#"{"lastErasure":99}"#), status: 409),
        Case(name: "audit of one who can be none", method: "GET", path: "/api/v1/audit?customer=ann", status: 404),
        Case(
            name: "an event type for ever and without purpose", method: "PUT", path: "/api/v1/event-types/visit",
            body: text(#"{"keepDays":3651}"#), status: 422, pointers: ["/keepDays", "/purpose"]),
        treatment("a text as a number", #"{"fact":"segment","maximum":3}"#, ["isOneOf", "maximum"]),
        treatment("a number as a text", #"{"fact":"repeatContacts","isOneOf":["3"]}"#, ["isOneOf", ""]),
        treatment("from more to less", #"{"fact":"repeatContacts","minimum":3,"maximum":2}"#, ["maximum"]),
        treatment("a name of no attribute", #"{"fact":"segment","isOneOf":["a"],"name":"b"}"#, ["name"]),
    ]
}

import Cryptography
import Primitives
import Testing

@Suite struct KeySetTests {
    /// Key sets, each with a token that PyJWT signed for the payload `{"sub":"ann"}`.
    private static let samples: [(String, String)] = [
        (
            """
            {"keys":[{"kty":"RSA","n":"vF1yMVzfWzmVkdtMybfIw_h5eqrBjexMXuaEhCNH8DH9TxyrkTXgXU9fwbg4QTRT8QE1bXT5L\
            YNBHl_jeOREW99QPYVpDM1M21IpoDnO8fkMWae3P07VQANIzaOZMRcLT0H0QLkQmPQf9PeTPb0gTNMvYoCcQXasnky5kBsjHErmJ\
            Y5LwwyKBJVUx0xwQw7usCQgMqqucNUFzlVfCJKFA4WyaSOELLPMB3t-eUeMovTReUzdNZtZZFjKk1k3wyX9YnUFIg1F7yRJh2OxO\
            UiZbjDYSg_vNNrz9fAaAS-zNPzFsv4m7NkFOg1IUIV3zDW8fsH19r8IxMxkwGmGuqSGHw","e":"AQAB"}]}
            """,
            """
            eyJhbGciOiJSUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJhbm4ifQ.Zeydq8mMpg5CPjQorutweKc1gXgNh723nCGpAdkiizGc\
            oUMDfpiCMmGcW0Zp47MX_2G4jZ5ileoNRhyqy_78vO3LhkTbbX7KOGifWcpHUXMCP7oCmKEPn0afGrOB-1o4kJC3Bcb4H-vvOPve\
            5R__OjdT45aFiwCQlvCJ1Lul0HqXopB4rWZ89GrwlrybQ3yhSkrafD9rGheunp-_uKH_1u8nZX5Wetlr55-6aLffd3IAb8Aru_ci\
            fjrUqtAyGeiB9TUptTPzjjgmiBXahiLxE_phr4K-gm8Y09ZsUvsOsjdxpDS_oJC1tWX65NmvWVCGfEbbgo7kztR7D2Pu-dgD-Q
            """
        ),
        (
            """
            {"keys":[{"kty":"RSA","n":"uNq4JLlG0jjzvd9HbDFRiaoAtbZnEkcXdMANuaZ4mNxwwN2JoqyLWwhXW4DpH4yVy4tBsqn-k\
            t9HAeOmpdK8vbfuQKqSBDkygkOkfaBSOoilnPZUw5erpVtN8tPIiTlw2MgQ0ogDzE2PxPkAaoD_35XvRtFvYCGhDkY0WmWMZkRKV\
            as6_1zwCFXvxJvXWKyK61v77itaSiQo-xEycimO4PFsf6vwa22_6WkHqgHU8mkKksSQZI99wrBd2rozTIPq9b35EAW2uWK46sDzM\
            Q4O2gbViKn2A02idXOhINQ-8idLgbLAkmON87alRDWYNQ0rBRuKdHvQYoxTUWpm7fXtjw","e":"AQAB"}]}
            """,
            """
            eyJhbGciOiJQUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJhbm4ifQ.clh1q5HPEpwtIe1E2cyqHZ6jQa6wAVNGFyAAzJGCtYUW\
            r86oijXJx6YfMPjt2KqebRJ_lVS7WwKZPmWOEWpFPPZYZDXW4_yMQtqNH9mx1NcM901awGyEAxp6Py-_cN2C8ubZLmO68dTd3hnG\
            Zmv8okPcunm4pmG7dJbW3P69QdIk6fC-qaZu1rY1f86Y8AqcFBUjDl-XuHYgycyJeiv5OsCnQWG1ab7CiKM8wvgjGBcbHFT7dgfW\
            HMHobLAe8wMQ5JHznC0095twZ6jQ9w3kZ7MvIjqcayKvLq7nd8WbRgVf1345Ft9P4L9RruDMcDYpPULGRUzk-JZLHr4yZy9gkw
            """
        ),
        (
            """
            {"keys":[{"kty":"EC","crv":"P-256","x":"sVSMs5SyEmnMmfo4VrkgYbGROJGCtzUQCHZ85nBdmW4","y":"oLLHIv3qNh\
            YQspSzBdodKXcE0k3mmtlD6MQUj9Vaa4g"}]}
            """,
            """
            eyJhbGciOiJFUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJhbm4ifQ.KIRlytpDUTjIchQHM1DFBayqebruIK92LDNhidLjSGDv\
            giR6ocnkgqLCCSMQ3IV8F4rM830UCgvA512u3yMBKQ
            """
        ),
    ]

    private func payload(_ keys: String, _ token: String) throws -> String {
        String(decoding: try JSONWebKeySet(keys).verify(SignedToken(token)), as: UTF8.self)
    }

    /// Replaces or removes one byte.
    private func mutated(_ text: String, _ random: inout SeededRandom) -> String {
        var bytes = Array(text.utf8)
        let index = Int(random.next() % UInt64(bytes.count))
        if random.pick(0...3) == 0 { bytes.remove(at: index) } else { bytes[index] ^= UInt8(random.pick(1...127)) }
        return String(decoding: bytes, as: UTF8.self)
    }

    @Test(arguments: samples.indices)
    func `any change to a token or its key is refused`(sample: Int) throws {
        let (keys, token) = Self.samples[sample]
        #expect(try payload(keys, token) == #"{"sub":"ann"}"#)
        var random = SeededRandom(seed: 45)
        for _ in 0..<300 {
            let (otherKeys, otherToken) = (mutated(keys, &random), mutated(token, &random))
            #expect(throws: TokenError.self, "\(otherKeys)") { try payload(otherKeys, token) }
            #expect(throws: TokenError.self, "\(otherToken)") { try payload(keys, otherToken) }
        }
    }
}

import Testing

@testable import Imports

struct TemporaryFileTests {
    @Test func aCopyTakesItsOwnersBudgetUntilItIsKnownToBeSmaller() throws {
        let parsed = try TemporaryFile(for: "owner of a copy")
        let next = try TemporaryFile(for: "owner of a copy")

        try parsed.reserveCopy(of: 8 << 30)
        #expect(throws: (any Error).self) { try next.append([1]) }

        try parsed.reserveCopy(of: 1 << 20)
        try next.append([1])
        #expect(next.size == 1)
    }
}

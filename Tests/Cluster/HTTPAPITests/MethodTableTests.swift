import Cluster
import ContactCentre
import Testing

@Suite struct MethodTableTests {
    @Test func `the handshake hash is that of the first release`() {
        #expect(MethodTable.contactCentre.hash == 7_767_256_795_283_835_788)
    }
}

import Raft
import Simulation
import Testing

@Suite("The values of real nodes") struct ServerValueTests {
  @Test(
    "A write shows its key and value, without its conditions and idempotency key",
    arguments: [("k=v", "k=v"), ("%(id=3f2b)k=v", "k=v"), ("%(match=7,8;id=a%29)-k", "-k"), ("k=%(x)y", "k=%(x)y"), ("%(x)", "%(x)")])
  func tag(command: String, shown: String) {
    let requestID: [UInt8] = [200, 1, 2, 3, 4, 5, 6, 7, 1, 0, 0, 0, 0, 0, 0, 0]
    #expect(EntryValue(Entry(data: requestID + command.utf8)).tag == shown)
  }
}

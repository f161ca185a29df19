import Raft
import Simulation
import Testing

@Suite("Displaying payloads") struct EntryValueTests {
  private func tag(_ bytes: [UInt8]) -> String { EntryValue(Entry(data: bytes)).tag }

  @Test("Text in any language is shown on one line") func text() {
    #expect(tag(Array("greeting=hello".utf8)) == "greeting=hello")
    #expect(tag(Array("ключ\tüber\nλ".utf8)) == "ключ über λ")
  }

  @Test("The request ID of a ReplicatedNode is skipped") func label() {
    let label: [UInt8] = [0xe0, 0x50, 0x5b, 0x6a, 0xbc, 0x7f, 0xd3, 0x7e, 7, 1, 0, 0, 0, 0, 0, 0]
    #expect(tag(label + Array("a=b".utf8)) == "a=b")
    #expect(tag(label + [0xff]).hasPrefix("0xe0505b6a"))
    #expect(tag(label).hasPrefix("0xe0505b6a"))
  }

  @Test(
    "Control characters are shown in hexadecimal", arguments: [[0x1b, 0x5b, 0x4a], [0xc2, 0x9b], [0xe2, 0x80, 0xae]] as [[UInt8]])
  func controls(bytes: [UInt8]) { #expect(tag(bytes).hasPrefix("0x")) }
}

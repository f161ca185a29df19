import Foundation
import Testing

@Suite("The systemd unit") struct ServiceUnitTests {
  @Test("restarts a node however often it fails") func neverGivesUp() throws {
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../Packaging/examples/fastraft-node.service")
    let sections = try String(contentsOf: file.standardized, encoding: .utf8).components(separatedBy: "[Service]\n")
    try #require(sections.count == 2)
    // systemd does not know this key in the [Service] section.
    #expect(sections[0].contains("\nStartLimitIntervalSec=0\n"))
    #expect(sections[1].contains("\nRestart=always\n"))
  }
}

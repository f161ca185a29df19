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

  @Test("and the other examples never initialize or move a node by themselves") func noStatements() throws {
    let packaging = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../Packaging").standardized
    for name in ["examples/fastraft-node.service", "examples/node.env", "docker/compose.yaml", "docker/Dockerfile"] {
      let lines = try String(contentsOf: packaging.appending(path: name), encoding: .utf8).split(separator: "\n")
      #expect(!lines.contains { !$0.hasPrefix("#") && ($0.contains("--init") || $0.contains("--moved")) }, "\(name)")
    }
  }
}

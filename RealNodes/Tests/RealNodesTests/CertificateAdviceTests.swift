import Foundation
import RaftServer
import RaftTLS
import Testing

@Suite("What a node says about certificates", .serialized, .hangLimit, .enabled(if: Certificates.openssl != nil, "there is no openssl"))
struct CertificateAdviceTests {
  private let asAuthority = ["basicConstraints=critical,CA:TRUE"]

  @Test("A node does not start with another holder's certificate", arguments: ["node:2", "client", "observer"])
  func otherHolder(holder: String) async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      await servers.use(try Certificates.options(of: 1, authority: "own", uri: "fastraft:\(holder)", in: servers.directory))
      try await servers.start(1, initializes: false)
      #expect(try await servers.exitStatus(of: 1) == 64)
      #expect(servers.log(of: 1).contains("was issued for fastraft:\(holder), not for node 1"))
      #expect(!FileManager.default.fileExists(atPath: servers.data(of: 1).path))
    }
  }

  @Test("A sole founder whose cluster has grown does not start with another node's certificate") func grownCluster() async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      try await servers.start(1...2)
      try await servers.retryUntilOK(1, "members/2", put: servers.address(of: 2))
      await servers.kill(1)
      await servers.use(try Certificates.options(of: 1, authority: "own", uri: "fastraft:node:2", in: servers.directory))
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 64)
      #expect(servers.log(of: 1).contains("was issued for fastraft:node:2, not for node 1"))
    }
  }

  @Test("A node warns if its certificate or its authority expires within 30 days", arguments: [(10, 100), (100, 10), (100, 100)])
  func expiry(nodeDays: Int, rootDays: Int) async throws {
    try await ServerProcesses.with(founderCount: 1) { servers in
      let path = servers.directory.path
      try Certificates.issue("root", extensions: asAuthority, days: rootDays, in: servers.directory)
      try Certificates.issue("node", by: "root", days: nodeDays, in: servers.directory)
      await servers.use(["--certificate", "\(path)/node.pem", "--key", "\(path)/node.key", "--authority", "\(path)/root.pem"])
      try await servers.start(1)
      try await eventually("a leader") { servers.log(of: 1).contains("became leader") }
      #expect(servers.log(of: 1).contains("node.pem expires in") == (nodeDays < 30))
      #expect(servers.log(of: 1).contains("root.pem expires in") == (rootDays < 30))
    }
  }

  @Test("The warning follows the time that is left") func countdown() throws {
    let directory = FileManager.default.temporaryDirectory.appending(path: "expiry-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: directory) }
    let expiry = try Certificates.files(of: 1, authority: "own", in: directory).expiry
    let day = 86_400
    #expect(abs(expiry.time - Int(Date().timeIntervalSince1970) - 2 * day) < 600)
    #expect(expiry.warning(at: expiry.time - 31 * day) == nil)
    #expect(expiry.warning(at: expiry.time - 30 * day + 1)?.contains("expires in less than 30 days") == true)
    #expect(expiry.warning(at: expiry.time - 1)?.contains("expires in less than a day") == true)
    #expect(expiry.warning(at: expiry.time + 1)?.contains("has expired") == true)
  }

  @Test(
    "Both sides explain a refused handshake",
    arguments: [("foreign", 2, "it is not signed by the peer's authority"), ("root", 0, "it has expired")])
  func refusedHandshake(issuer: String, days: Int, reason: String) async throws {
    let servers = try ServerNodes()
    let directory = servers.directory
    func files(_ name: String) throws -> TLSFiles {
      let path = directory.path
      return try TLSFiles(certificate: "\(path)/\(name).pem", key: "\(path)/\(name).key", authority: "\(path)/root.pem")
    }
    for name in ["root", "foreign"] { try Certificates.issue(name, extensions: asAuthority, in: directory) }
    try Certificates.issue("bad", by: issuer, days: days, in: directory)
    try Certificates.issue("good", by: "root", in: directory)
    if days == 0 { try await Task.sleep(for: .seconds(2)) }
    let lines = LogLines()
    let good = try await servers.start(1, security: try files("good"))
    try await servers.start(2, security: try files("bad"), lines: lines)
    try await eventually("the refusing side") { await good.problem?.contains("the peer's certificate is not trusted") == true }
    try await eventually("the refused side") { lines.contains("the peer refused the local certificate, because \(reason)") }
    try await servers.end()
  }
}

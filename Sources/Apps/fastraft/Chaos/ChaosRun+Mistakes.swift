import Platform
import Raft
import RaftRecording
import Simulation

/// An operator's mistakes, which the node or the cluster must reject. One node is killed or paused before each of them.
extension ChaosRun {
  /// Every other time, the operator also runs `--init`, as if the node were new. Only its peers can then stop it.
  mutating func startWithoutDirectory(_ node: NodeID) throws {
    if faultCounts[.lostDirectory, default: 0] % 2 == 1 {
      return try startFromOtherDirectory(node, filledBy: { _ in }, printing: ["is missing or empty"], after: "an empty directory")
    }
    try startFromOtherDirectory(
      node, filledBy: { [self] path in try initialize(node, in: path) }, printing: ["has lost acknowledged state"],
      after: "a directory that was initialized again")
  }

  private func initialize(_ node: NodeID, in path: String) throws {
    let members: String = (1...addresses.count).map { "\($0)=127.0.0.1:\(port + $0)" }.joined(separator: ",")
    let nowhere: Int32 = open("/dev/null", O_RDWR | O_CLOEXEC)
    defer { close(nowhere) }
    let arguments: [String] = ["--init", "--id", "\(node)", "--members", members, "--data=\(path)"]
    let process: Subprogram = try Subprogram(program, arguments, files: [nowhere, nowhere, STDERR_FILENO])
    if process.waitUntilExit() != .status(0) { throw Failure.failed("--init refused an empty directory for node \(node)") }
  }

  /// Copies the directory of a paused node, lets the node acknowledge more writes, and then starts it from the copy.
  mutating func startFromCopy(_ node: NodeID) throws {
    let files: [String: [UInt8]] = try dataFiles(of: node)
    try send(.node(node, .resume))
    // Wait for a whole phase of writes under one leader, so that the current leader knows that the copy is outdated.
    var last: Status?
    try work(
      until: { [self] in
        let earlier: Status? = last
        let now: Status? = status(at: Int(node) - 1)
        last = now
        guard let earlier, let now else { return false }
        return earlier.leader > 0 && now.term == earlier.term && now.commitIndex > earlier.commitIndex
      }, orFail: "node \(node) committed nothing after it was resumed")
    try send(.node(node, .crash))
    // The node may have replaced a file before the pause took effect, and then the copy lacks it.
    try startFromOtherDirectory(
      node, filledBy: { path in for (name, bytes) in files { try Data(bytes).write(to: URL(filePath: "\(path)/\(name)")) } },
      printing: ["has lost acknowledged state", "nothing was changed"], after: "an old copy of its directory")
  }

  private mutating func startFromOtherDirectory(
    _ node: NodeID, filledBy fill: (_ path: String) throws -> Void, printing phrases: [String], after cause: String
  ) throws {
    let path: String = "\(directory)/\(node)"
    let aside: String = "\(directory)/\(node).aside"
    try FileManager.default.moveItem(atPath: path, toPath: aside)
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
    try fill(path)
    try expectExit(of: node, printing: phrases, after: cause)
    try FileManager.default.removeItem(atPath: path)
    try FileManager.default.moveItem(atPath: aside, toPath: path)
  }

  mutating func startWithMissingFile(_ node: NodeID) throws {
    let files: [String: [UInt8]] = try dataFiles(of: node)
    let needsSnapshot: Bool = files["log"]?.contains("snapshot file 1 ".utf8) == true && files["log.previous"] == nil
    let takesSnapshot: Bool = needsSnapshot && faultCounts[.missingFile, default: 0] % 2 == 1
    let missing: [String] = takesSnapshot ? files.keys.filter { $0.hasSuffix(".frsnap") } : ["log"]
    let path: String = "\(directory)/\(node)/"
    let aside: String = "\(directory)/\(node).aside-"
    for name in missing { try FileManager.default.moveItem(atPath: path + name, toPath: aside + name) }
    try expectExit(of: node, printing: ["is missing"], after: "a missing file")
    if try dataFiles(of: node) != files.filter({ !missing.contains($0.key) }) {
      throw Failure.failed("node \(node) changed its directory although it refused to start")
    }
    for name in missing { try FileManager.default.moveItem(atPath: aside + name, toPath: path + name) }
  }

  /// The contents of a node's logs and snapshots, by file name.
  private func dataFiles(of node: NodeID) throws -> [String: [UInt8]] {
    var files: [String: [UInt8]] = [:]
    for name in try FileManager.default.contentsOfDirectory(atPath: "\(directory)/\(node)") {
      if name.hasPrefix("log") || name.hasSuffix(".frsnap") {
        files[name] = SystemFile.bytes(of: "\(directory)/\(node)/\(name)", countMax: .max)
      }
    }
    return files
  }

  mutating func startWithDamagedLog(_ node: NodeID, round: Int) throws {
    let log = URL(filePath: "\(directory)/\(node)/log")
    let intact = try Data(contentsOf: log)
    // Flip a bit between the first line and the last record. Stay well before the last record, because recovery may truncate a damaged
    // last record instead of reporting an error.
    let start: Int = intact.prefix { $0 != UInt8(ascii: "\n") }.count + 1
    let bit = Int(
      Randomness(seed: seed).draw(.target, subject: 2, ordinal: UInt64(round), below: UInt64((intact.count - start) / 3 * 8)))
    var damaged: Data = intact
    damaged[start + bit / 8] ^= 1 << (bit % 8)
    try damaged.write(to: log)
    try expectExit(of: node, printing: ["is damaged"], after: "a damaged log")
    if try Data(contentsOf: log) != damaged {
      throw Failure.failed("node \(node) modified its damaged log file instead of leaving it untouched")
    }
    try intact.write(to: log)
  }

  private mutating func expectExit(of node: NodeID, printing phrases: [String], after cause: String) throws {
    let path: String = "\(directory)/\(node)/messages.txt"
    let known: Int = SystemFile.bytes(of: path, countMax: .max)?.count ?? 0
    try faultSender.send(.node(node, .restart))
    try work(
      until: {
        let output = String(decoding: (SystemFile.bytes(of: path, countMax: .max) ?? []).dropFirst(known), as: UTF8.self)
        return output.split(separator: "\n").contains { line in line.hasPrefix("Error: ") && phrases.contains { line.contains($0) } }
      }, orFail: "node \(node) did not exit after starting with \(cause)")
    try? faultSender.send(.node(node, .crash))
  }

  /// A loopback address in the cluster's port range where nothing listens.
  private var unusedAddress: String { "127.0.0.1:\(port + addresses.count + 1)" }
  private var unreachableMember: String { "/members/\(addresses.count + 1)" }

  mutating func addUnreachableMember(besides dead: NodeID) throws {
    let position: Int = Int(dead) % addresses.count
    let exchange = HTTPExchange("PUT", addresses[position], unreachableMember, body: unusedAddress, timeout: .seconds(20))
    // `poll()` is what opens the connection and, once connected, sends the request, so call it right away.
    var outcome: HTTPExchange.Outcome? = exchange.poll()
    try work(
      until: {
        outcome = outcome ?? exchange.poll()
        return outcome != nil
      }, orFail: "the request to add a member got no response")
    if outcome?.isOK == true || status(at: position)?.voters.contains(UInt64(addresses.count + 1)) == true {
      throw Failure.failed("an unreachable node was made a voter")
    }
  }

  mutating func removeUnreachableMember() throws {
    let address: HostAddress = addresses[0]
    let path: String = unreachableMember
    try work(
      until: {
        guard case .answered(let status, _) = HTTPExchange("DELETE", address, path, timeout: .seconds(6)).wait() else { return false }
        return status == 200 || status == 404
      }, orFail: "the unreachable member cannot be removed")
  }
}

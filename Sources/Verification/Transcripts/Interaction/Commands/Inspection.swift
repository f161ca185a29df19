import Raft

extension InteractionEnvironment {
  /// `status 1`: prints the progress of each member, if the node is the leader.
  func status(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    for (id, progress) in nodes[position].raft.status.progress.pairs { output.write("\(id): \(progress)\n") }
  }

  /// `raft-state`: prints each node's own view of its role, term and leader.
  func raftState() {
    for node in nodes {
      if node.isDown {
        output.write("\(node.id): down\n")
        continue
      }
      let status = node.raft.status
      let basic = status.basic
      let vote = status.config.voters.contains(basic.id) ? "(Voter)" : "(Non-Voter)"
      let leader = basic.softState.leader ?? 0
      output.write("\(basic.id): \(basic.softState.role) \(vote) Term:\(basic.hardState.term) Lead:\(leader)\n")
    }
  }

  /// `raft-log 1`: prints the entries on the node's disk.
  func raftLog(_ directive: Directive) throws(DirectiveFailure) {
    try showLog(try firstPosition(directive, mayBeDown: true))
  }

  func showLog(_ position: Int) throws(DirectiveFailure) {
    let disk = nodes[position].raft.storage.memory
    let first = disk.firstIndex()
    let last = disk.lastIndex()
    if last < first { return output.write("log is empty: first index=\(first), last index=\(last)") }
    let entries = try reportingErrors { () throws(StorageError) in try disk.entries(from: first, to: last + 1, sizeInBytesMax: .max) }
    output.write(entries.describe())
  }

  /// `log-level info`: hides log lines below the level. `none` hides all output.
  mutating func setLogLevel(_ directive: Directive) throws(DirectiveFailure) {
    guard let name = directive.arguments.first?.key else { throw .malformed(directive.error("expected a level")) }
    logLevel = try level(name)
    output.level = logLevel
  }

  /// Parses a level name, ignoring case. Returns nil for `none`.
  func level(_ name: String) throws(DirectiveFailure) -> LogLevel? {
    let name = String(decoding: name.utf8.map { (0x61...0x7a).contains($0) ? $0 - 0x20 : $0 }, as: UTF8.self)
    if name == "NONE" { return nil }
    guard let level = LogLevel.allCases.first(where: { $0.description == name }) else {
      let names = LogLevel.allCases.map { $0.description } + ["NONE"]
      throw .refused("log levels must be either of [\(names.joined(separator: " "))]")
    }
    return level
  }
}

import Traces

/// The style in which a program logs its events. The same run produces different traces in different styles.
struct PrintStyle {
  enum Order: CaseIterable {
    /// Prints the received message, then the state changes, then the applied entries and sent messages.
    case natural
    /// Prints events in any order, except that applied entries and sent messages come last.
    case shuffledBeforeOutput
    case shuffled
  }

  static let optional = [
    "role", "term", "vote", "commit", "log", "value", "send", "receive", "apply", "crash", "config", "type", "details", "messageTerm",
  ]

  var order = Order.natural
  var omitted: Set<String> = []
  var printsFieldsSeparately = false
  var printsWholeLog = false
  var truncatesSeparately = false
  var filePerNode = false
  private var random = SplitMix(1)

  init() {}

  init(seed: UInt64) {
    random = SplitMix(seed)
    order = Order.allCases[random.below(3)]
    let rarity = [2, 4, 8][random.below(3)]
    omitted = Set(Self.optional.filter { _ in random.below(rarity) == 0 })
    (printsFieldsSeparately, printsWholeLog) = (random.below(2) == 0, random.below(4) == 0)
    (truncatesSeparately, filePerNode) = (random.below(3) == 0, random.below(4) == 0)
  }

  /// The lines of each file, and for each line the step that printed it.
  func files(of raft: PaperRaft) -> [[(text: String, step: Int)]] {
    var style = self
    let nodeCount = Set(raft.steps.map(\.node)).count
    var files: [[(text: String, step: Int)]] = Array(repeating: [], count: filePerNode ? nodeCount : 1)
    for (number, step) in raft.steps.enumerated() {
      let lines = style.lines(of: step, isFirst: number < nodeCount, nodeCount: nodeCount)
      files[filePerNode ? step.node : 0] += lines.map { (#"raft_test.go:40: @raft {"node":\#(step.node),"event":\#($0)}"#, number) }
    }
    return files
  }

  static func check(_ files: [[String]]) throws -> TraceRun? {
    var reader = TraceReader(files: files.indices.map { "\($0)" })
    for (number, lines) in files.enumerated() { try reader.read(Array((lines.joined(separator: "\n") + "\n").utf8), file: number) }
    return try reader.runs().first
  }

  private func has(_ word: String) -> Bool { !omitted.contains(word) }

  private mutating func lines(of step: PaperRaft.Step, isFirst: Bool, nodeCount: Int) -> [String] {
    guard step.after.isUp else { return has("crash") ? [#""crash""#] : [] }
    var start = step.isRestart && !isFirst && has("crash") ? [#""restart""#] : []
    if step.isRestart && has("config") { start.append(#""config","voters":\#(Array(0..<nodeCount))"#) }
    let receive = step.received.map { has("receive") ? [#""receive","id":\#($0.id)"#] : [] } ?? []
    var applies: [String] = []
    let firstApplied = max(step.isRestart ? 0 : step.before.lastApplied, step.after.snapshotIndex) + 1
    for index in stride(from: firstApplied, through: step.after.lastApplied, by: 1) where has("apply") {
      applies.append(#""apply","index":\#(index),"value":\#(step.after.log[index - 1].value)"#)
    }
    let changes = [receive] + state(of: step).map { [$0] } + [log(of: step)]
    let outputs = [applies] + (has("send") ? step.sent.map { [send($0)] } : [])
    return switch order {
    case .natural: start + changes.joined() + outputs.joined()
    case .shuffledBeforeOutput: start + interleave(changes) + interleave(outputs)
    case .shuffled: start + interleave(changes + outputs)
    }
  }

  /// Shuffles the lines, keeping the order within each list.
  private mutating func interleave(_ lists: [[String]]) -> [String] {
    var rest = lists.map { $0[...] }
    return lists.indices.flatMap { Array(repeating: $0, count: lists[$0].count) }.shuffled(using: &random).map { rest[$0].removeFirst() }
  }

  private func state(of step: PaperRaft.Step) -> [String] {
    func fields(_ server: PaperRaft.Server) -> [(String, String)] {
      [
        ("term", "\(server.currentTerm)"), ("role", #""\#(server.role)""#), ("vote", "\(server.votedFor ?? -1)"),
        ("commit", "\(server.commitIndex)"),
      ].filter { has($0.0) }
    }
    let changed = zip(fields(step.after), fields(step.before)).filter { step.isRestart || $0.1 != $1.1 }.map(\.0)
    if printsFieldsSeparately { return changed.map { #""state","\#($0)":\#($1)"# } }
    return changed.isEmpty ? [] : [#""state","# + fields(step.after).map { #""\#($0)":\#($1)"# }.joined(separator: ",")]
  }

  private func log(of step: PaperRaft.Step) -> [String] {
    guard has("log") else { return [] }
    let (old, new, base) = (step.before.log, step.after.log, step.after.snapshotIndex)
    var lines: [String] = []
    if base > (step.isRestart ? 0 : step.before.snapshotIndex) {
      lines.append(#""snapshot","index":\#(base),"term":\#(new[base - 1].term)"#)
    }
    guard step.isRestart || (old != new && lines.isEmpty) else { return lines }
    let kept = step.isRestart || printsWholeLog ? base : zip(old, new).prefix { $0 == $1 }.count
    if truncatesSeparately && !printsWholeLog && !step.isRestart && kept < min(old.count, new.count) {
      lines.append(#""log","from":\#(kept + 1),"entries":null"#)
    }
    let entries = new[kept...].map { has("value") ? #"{"term":\#($0.term),"value":\#($0.value)}"# : #"{"term":\#($0.term)}"# }
    return lines + [#""log","from":\#(kept + 1),"entries":[\#(entries.joined(separator: ","))]"#]
  }

  private func send(_ message: PaperRaft.Message) -> String {
    let (type, details): (String, String) =
      switch message.body {
      case .requestVote(let index, let term): ("RequestVote", #""lastIndex":\#(index),"lastTerm":\#(term)"#)
      case .voteReply(let granted): ("RequestVoteReply", #""granted":\#(granted)"#)
      case .append(let index, let term, let entries, let commit):
        ("AppendEntries", #""prevIndex":\#(index),"prevTerm":\#(term),"entries":\#(entries.count),"commit":\#(commit)"#)
      case .appendReply(let success, _): ("AppendEntriesReply", #""success":\#(success)"#)
      case .snapshot(let entries): ("InstallSnapshot", #""size":\#(entries.count)"#)
      }
    return #""send","id":\#(message.id),"to":\#(message.to),"type":"\#(has("type") ? type : "rpc")""#
      + (has("messageTerm") ? #","term":\#(message.term)"# : "") + (has("details") ? "," + details : "")
  }
}

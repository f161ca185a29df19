/// Raft written straight from Figure 2 of the paper, with a lossy network and crashes. It shares no code with the project's core.
struct PaperRaft {
  enum Bug: CaseIterable {
    case truncatesOnEveryAppend, comparesLogsByLength, forgetsVote, commitsOldTermByCount, commitsBeyondLastNewEntry
  }

  struct Entry: Equatable {
    var term: Int
    var value: Int
  }

  enum Body {
    case requestVote(lastIndex: Int, lastTerm: Int)
    case voteReply(granted: Bool)
    case append(prevIndex: Int, prevTerm: Int, entries: [Entry], commit: Int)
    case appendReply(success: Bool, match: Int)
    case snapshot(entries: [Entry])
  }

  struct Message {
    var id: Int
    var from: Int
    var to: Int
    var term: Int
    var body: Body
  }

  struct Server {
    var currentTerm = 0
    var votedFor: Int?
    /// The whole log. Entries up to `snapshotIndex` count as compacted, and are kept only to model the state machine.
    var log: [Entry] = []
    var snapshotIndex = 0
    var role = "follower"
    var commitIndex = 0
    var lastApplied = 0
    var nextIndex: [Int] = []
    var matchIndex: [Int] = []
    var votes: Set<Int> = []
    var isUp = true

    func term(at index: Int) -> Int { index == 0 ? 0 : log[index - 1].term }
  }

  /// The events that one node produces in a single atomic step.
  struct Step {
    var node: Int
    var before: Server
    var after: Server
    var received: Message?
    var sent: [Message] = []
    var isRestart = false
    /// Whether the planted bug made this step differ from Figure 2.
    var deviates = false
  }

  private(set) var steps: [Step] = []
  /// Whether two leaders shared a term, or two nodes applied different entries at an index.
  private(set) var isUnsafe = false
  private let bug: Bug?
  private let takesSnapshots: Bool
  private var random: SplitMix
  private var servers: [Server]
  private var network: [Message] = []
  private var isolated: Int?
  private var counter = 0
  private var step: Step
  private var leaders: [Int: Int] = [:]
  private var votedTerms: [Int: Int] = [:]
  private var applied: [Entry] = []

  init(seed: UInt64, bug: Bug? = nil, actionCount: Int = 300) {
    self.bug = bug
    random = SplitMix(seed)
    takesSnapshots = seed % 4 == 0
    servers = Array(repeating: Server(), count: seed % 3 == 0 ? 5 : 3)
    step = Step(node: 0, before: Server(), after: Server())
    for node in servers.indices { steps.append(Step(node: node, before: Server(), after: Server(), isRestart: true)) }
    for _ in 0..<actionCount { act() }
  }

  private var me: Server {
    get { servers[step.node] }
    _modify { yield &servers[step.node] }
  }

  private mutating func act() {
    let dice = random.below(100)
    if dice < 76 && !network.isEmpty {
      let position = random.below(6) == 0 ? random.below(network.count) : random.below(min(network.count, 3))
      let message = random.below(10) == 0 ? network[position] : network.remove(at: position)
      guard random.below(12) != 0, servers[message.to].isUp, message.to != isolated, message.from != isolated else { return }
      return perform(at: message.to) { $0.receive(message) }
    }
    let node = random.below(servers.count)
    if !servers[node].isUp { return perform(at: node) { $0.restart() } }
    let leader = servers.indices.filter { servers[$0].isUp && servers[$0].role == "leader" }.randomElement(using: &random)
    switch random.below(20) {
    case 0: perform(at: node) { $0.me.isUp = false }
    case 1 where leader != nil: perform(at: leader!) { $0.me.isUp = false }
    case 2: isolated = random.below(2) == 0 ? leader : nil
    case 3 where takesSnapshots: perform(at: node) { $0.me.snapshotIndex = $0.me.lastApplied }
    case 4...9 where leader != nil: perform(at: leader!) { $0.propose() }
    case 10...17 where leader != nil: perform(at: leader!) { $0.replicate() }
    default:
      if servers[node].role != "leader" && ((leader == nil && network.count < 2) || random.below(4) == 0) {
        perform(at: node) { $0.campaign() }
      }
    }
  }

  private mutating func perform(at node: Int, _ body: (inout PaperRaft) -> Void) {
    step = Step(node: node, before: servers[node], after: servers[node])
    body(&self)
    while me.isUp && me.lastApplied < min(me.commitIndex, me.log.count) {
      me.lastApplied += 1
      let entry = me.log[me.lastApplied - 1]
      if me.lastApplied > applied.count { applied.append(entry) }
      if applied[me.lastApplied - 1] != entry { isUnsafe = true }
    }
    if me.votedFor != nil { votedTerms[node] = servers[node].currentTerm }
    step.after = me
    steps.append(step)
  }

  private mutating func send(_ body: Body, to: Int) {
    counter += 1
    let message = Message(id: counter, from: step.node, to: to, term: me.currentTerm, body: body)
    step.sent.append(message)
    network.append(message)
  }

  private var peers: [Int] { servers.indices.filter { $0 != step.node } }

  private mutating func restart() {
    let old = me
    me = Server(currentTerm: old.currentTerm, votedFor: bug == .forgetsVote ? nil : old.votedFor, log: old.log)
    me.snapshotIndex = min(old.snapshotIndex, old.log.count)
    (me.commitIndex, me.lastApplied) = (servers[step.node].snapshotIndex, servers[step.node].snapshotIndex)
    (step.isRestart, step.deviates) = (true, bug == .forgetsVote && votedTerms[step.node] == old.currentTerm)
  }

  private mutating func campaign() {
    me.currentTerm += 1
    let node = step.node
    me.role = "candidate"
    me.votedFor = node
    me.votes = [node]
    for peer in peers { send(.requestVote(lastIndex: me.log.count, lastTerm: me.term(at: me.log.count)), to: peer) }
  }

  private mutating func propose() {
    counter += 1
    let entry = Entry(term: me.currentTerm, value: counter)
    me.log.append(entry)
    if random.below(2) == 0 { replicate() }
  }

  private mutating func replicate() {
    for peer in peers {
      let prev = min(me.nextIndex[peer] - 1, me.log.count)
      if prev < me.snapshotIndex {
        send(.snapshot(entries: Array(me.log.prefix(me.snapshotIndex))), to: peer)
      } else {
        let entries = Array(me.log[prev...].prefix(random.below(4)))
        send(.append(prevIndex: prev, prevTerm: me.term(at: prev), entries: entries, commit: me.commitIndex), to: peer)
      }
    }
  }

  private mutating func receive(_ message: Message) {
    step.received = message
    if message.term > me.currentTerm {
      me.currentTerm = message.term
      me.votedFor = nil
      me.role = "follower"
    }
    let isCurrent = message.term == me.currentTerm
    switch message.body {
    case .requestVote(let lastIndex, let lastTerm):
      let isUpToDate = (lastTerm, lastIndex) >= (me.term(at: me.log.count), me.log.count)
      let isGoodEnough = bug == .comparesLogsByLength ? lastIndex >= me.log.count : isUpToDate
      let granted = isCurrent && (me.votedFor ?? message.from) == message.from && isGoodEnough
      if granted { me.votedFor = message.from }
      step.deviates = isGoodEnough != isUpToDate && isCurrent
      send(.voteReply(granted: granted), to: message.from)
    case .voteReply(let granted):
      guard isCurrent, granted, me.role == "candidate" else { return }
      me.votes.insert(message.from)
      if 2 * me.votes.count > servers.count { lead() }
    case .append(let prevIndex, let prevTerm, let entries, let commit):
      if isCurrent && me.role == "candidate" { me.role = "follower" }
      let success = isCurrent && me.role == "follower" && prevIndex <= me.log.count && me.term(at: prevIndex) == prevTerm
      if success { append(entries, after: prevIndex, leaderCommit: commit) }
      send(.appendReply(success: success, match: prevIndex + entries.count), to: message.from)
    case .snapshot(let entries):
      if isCurrent && me.role == "candidate" { me.role = "follower" }
      if isCurrent && entries.count > me.commitIndex {
        if entries.count > me.log.count || me.log[entries.count - 1].term != entries.last?.term { me.log = entries }
        me.snapshotIndex = entries.count
        me.commitIndex = entries.count
        me.lastApplied = entries.count
      }
      send(.appendReply(success: isCurrent, match: entries.count), to: message.from)
    case .appendReply(let success, let match):
      guard isCurrent, me.role == "leader" else { return }
      let (known, next) = (me.matchIndex[message.from], me.nextIndex[message.from])
      me.matchIndex[message.from] = success ? max(known, match) : known
      me.nextIndex[message.from] = success ? max(known, match) + 1 : max(next - 1 - random.below(4), known + 1)
      if success { advanceCommitIndex() }
    }
  }

  private mutating func lead() {
    let (next, count) = (me.log.count + 1, servers.count)
    me.role = "leader"
    me.nextIndex = Array(repeating: next, count: count)
    me.matchIndex = Array(repeating: 0, count: count)
    if leaders.updateValue(step.node, forKey: me.currentTerm) != nil { isUnsafe = true }
    replicate()
  }

  private mutating func append(_ entries: [Entry], after prevIndex: Int, leaderCommit: Int) {
    for (index, entry) in zip((prevIndex + 1)..., entries) {
      if index <= me.log.count && me.term(at: index) != entry.term { me.log.removeSubrange((index - 1)...) }
      if index > me.log.count { me.log.append(entry) }
    }
    let lastNew = prevIndex + entries.count
    if bug == .truncatesOnEveryAppend && me.log.count > lastNew && lastNew >= me.snapshotIndex {
      me.log.removeSubrange(lastNew...)
      step.deviates = true
    }
    let commit = min(leaderCommit, bug == .commitsBeyondLastNewEntry ? me.log.count : lastNew)
    guard commit > me.commitIndex else { return }
    me.commitIndex = commit
    if commit > lastNew { step.deviates = true }
  }

  private mutating func advanceCommitIndex() {
    for index in me.log.indices.map({ $0 + 1 }).reversed() where index > me.commitIndex {
      let isOwn = me.term(at: index) == me.currentTerm
      guard 2 * (1 + peers.count { me.matchIndex[$0] >= index }) > servers.count, isOwn || bug == .commitsOldTermByCount else { continue }
      me.commitIndex = index
      step.deviates = !isOwn
    }
  }
}

struct SplitMix: RandomNumberGenerator {
  private var state: UInt64

  init(_ seed: UInt64) { state = seed &* 0x2545_F491_4F6C_DD1D }

  mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var value = state
    value = (value ^ (value >> 30)) &* 0xBF58_476D_1CE4_E5B9
    value = (value ^ (value >> 27)) &* 0x94D0_49BB_1331_11EB
    return value ^ (value >> 31)
  }

  mutating func below(_ bound: Int) -> Int { Int(next() % UInt64(bound)) }
}

import Raft
import Simulation

/// Chooses a leader for each branch of a tree, so that every leader has a majority and every node ends with its given log.
struct LeaderSearch: Sendable {
  struct Solution: Sendable {
    /// For each node, with its victories.
    let routes: [NodeRoutes]
    /// For each node, the elections in which it can vote for the winner.
    let votes: [UInt64]
  }

  enum Progress {
    case searching, failed
    case solved(Solution)
  }

  /// An election that has been given a winner, with the nodes to try if that leads nowhere.
  private struct Choice {
    let election: Int
    var untried: ArraySlice<Int>
  }

  private struct Key: Hashable {
    let node: Int
    let victories: UInt64
  }

  private let settings: ClusterSettings
  private let tree: LogTree
  private var routes: [NodeRoutes]
  private var knownVotes: [Key: [UInt64]] = [:]
  private var shuffler: Shuffler
  private var choices: [Choice] = []
  private var stepCount: Int = 0
  private let stepCountMax: Int

  /// Small trees get this many steps, which allow much backtracking.
  private static let stepCountMin: Int = 5_000
  /// A step of a smaller tree takes about as long as one of this many branches.
  private static let weightOfStepMin: Int = 10

  init(_ settings: ClusterSettings, tree: LogTree, losesOwnEntries: Bool, shuffler: Shuffler) {
    self.settings = settings
    self.tree = tree
    self.shuffler = shuffler
    // Each choice tries every node in every open election. This allows twice as many steps as choices that never fail.
    stepCountMax = max(Self.stepCountMin, settings.nodeCount * tree.branches.count * tree.branches.count)
    routes = settings.givenNodes.map { node in
      NodeRoutes(
        tree: tree, goal: settings.given.log(of: node).end, lastTerm: settings.given.term(of: node), losesOwnEntries: losesOwnEntries)
    }
  }

  /// A measure of the time taken so far.
  var work: Int { stepCount * max(tree.branches.count, Self.weightOfStepMin) }

  /// Gives one more election a winner, or else replaces the latest winner that has an alternative.
  mutating func advance() -> Progress {
    if let votes = votesForMajorities() {
      guard let choice = narrowestChoice() else { return .solved(Solution(routes: routes, votes: votes)) }
      choices.append(choice)
    }
    while stepCount < stepCountMax, var choice = choices.popLast() {
      if let former = leader(of: choice.election) { routes[former].victories &= ~(1 << choice.election) }
      guard let node = choice.untried.popFirst() else { continue }
      routes[node].victories |= 1 << choice.election
      choices.append(choice)
      return .searching
    }
    return .failed
  }

  /// The open election that has the fewest possible winners, or nil if none is open.
  private mutating func narrowestChoice() -> Choice? {
    var narrowest: (election: Int, candidates: [Int])?
    for election in tree.branches.indices where leader(of: election) == nil {
      let candidates = (0..<settings.nodeCount).filter { canWin(election, $0) }
      if candidates.count < narrowest?.candidates.count ?? .max { narrowest = (election, candidates) }
      if candidates.isEmpty { break }
    }
    guard let (election, candidates) = narrowest else { return nil }
    // A node that still has the term's entries is the most natural leader.
    let holders = candidates.filter { tree.isPrefix(tree.branches[election].end, of: routes[$0].goal) }
    return Choice(election: election, untried: shuffler.shuffled(holders + candidates.filter { !holders.contains($0) })[...])
  }

  private func leader(of election: Int) -> Int? { routes.firstIndex { $0.wins(election) } }

  private mutating func canWin(_ election: Int, _ node: Int) -> Bool {
    routes[node].victories |= 1 << election
    defer { routes[node].victories &= ~(1 << election) }
    return allowedVotes(of: node) >> election & 1 == 1 && votesForMajorities() != nil
  }

  /// One set of votes for each node, which together give every election a majority.
  private mutating func votesForMajorities() -> [UInt64]? {
    stepCount += 1
    guard stepCount < stepCountMax else { return nil }
    var options: [[UInt64]] = []
    for node in routes.indices {
      let key = Key(node: node, victories: routes[node].victories)
      let votes = knownVotes[key] ?? routes[node].possibleVotes()
      if votes.isEmpty { return nil }
      knownVotes[key] = votes
      let allowed = allowedVotes(of: node)
      options.append(votes.map { $0 & allowed })
    }
    return choose(from: options)
  }

  private mutating func choose(from options: [[UInt64]]) -> [UInt64]? {
    let atBest = options.map { $0.reduce(0, |) }
    let quorum = QuorumSize.classic(voters: settings.nodeCount)
    guard tree.branches.indices.allSatisfy({ election in atBest.count { $0 >> election & 1 == 1 } >= quorum }) else { return nil }
    guard let undecided = options.firstIndex(where: { $0.count > 1 }) else { return atBest }
    for votes in options[undecided] {
      var narrowed = options
      narrowed[undecided] = [votes]
      if let choice = choose(from: narrowed) { return choice }
      stepCount += 1
      guard stepCount < stepCountMax else { break }
    }
    return nil
  }

  /// The elections that the node's role, its given term and its given vote leave open to it.
  private func allowedVotes(of node: Int) -> UInt64 {
    guard node < settings.nodeCount else { return 0 }
    let vote = settings.given.votes[NodeID(node + 1)]
    var allowed: UInt64 = 0
    for (election, branch) in tree.branches.enumerated() where branch.term <= routes[node].lastTerm {
      let isGiven = branch.term == routes[node].lastTerm && vote != nil
      let isForOther = isGiven && leader(of: election).map { NodeID($0 + 1) != vote } == true
      if !isForOther { allowed |= 1 << election }
    }
    return allowed
  }
}

/// Varies the choices of a search from one attempt to the next. The first attempt keeps the preferred order.
struct Shuffler: Sendable {
  private let attempt: Int
  private var drawCount: UInt64 = 0

  init(attempt: Int) { self.attempt = attempt }

  /// Zero in the first attempt.
  mutating func number(below bound: Int) -> Int {
    drawCount += 1
    return attempt == 0 ? 0 : Int(Randomness(seed: UInt64(attempt)).draw(.action, ordinal: drawCount, below: UInt64(bound)))
  }

  mutating func shuffled<Element>(_ elements: [Element]) -> [Element] {
    var rest = elements
    return elements.map { _ in rest.remove(at: number(below: rest.count)) }
  }
}

extension ClusterSettings {
  /// The voters, and then the learners.
  var givenNodes: [NodeID] { (1...nodeCount + learnerCount).map { NodeID($0) } }
}

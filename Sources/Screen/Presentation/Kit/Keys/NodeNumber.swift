import Raft
import Runs
import Simulation

/// A typed number, read as the nodes that it names: S4 in `4x`, and S2 and S4 in `24P`.
struct NodeNumber {
  private let number: Int
  private let known: [NodeID]

  init(_ number: Int, among known: [NodeID]) {
    self.number = number
    self.known = known
  }

  /// The node with this ID, or else the nodes that the digits spell. Empty if there are none, or if the digits are ambiguous.
  var nodes: [NodeID] {
    if known.contains(NodeID(number)) { return [NodeID(number)] }
    let readings = readings
    return readings.count == 1 ? readings[0] : []
  }

  /// The nodes that an action is to be performed at. Some actions take only one.
  func nodes(for action: Action) throws(CommandFailure) -> [NodeID] {
    let readings = readings
    if action == .contend && readings.count > 1 {
      throw CommandFailure(.impossible, "\(number) can name different nodes. Use :contend to choose them.")
    }
    if action == .contend && readings.isEmpty {
      throw CommandFailure(.impossible, "\(number) must name different nodes among \(nodeNames(known)).")
    }
    if action == .contend { return readings[0] }
    if known.contains(NodeID(number)) { return [NodeID(number)] }
    if readings.count == 1 && action.repeatsAtNodes { return readings[0] }
    if readings.isEmpty { throw CommandFailure(.impossible, Self.absence(of: NodeID(number), among: known)) }
    throw CommandFailure(.impossible, "There is no \(nodeName(NodeID(number))). Name one node at a time.")
  }

  /// Why an action cannot be performed at the nodes that the user has named in words.
  static func objection(to action: Action, at nodes: [NodeID], among known: [NodeID]) -> String? {
    if let unknown = nodes.first(where: { !known.contains($0) }) { return absence(of: unknown, among: known) }
    if nodes.isEmpty { return "Expected a node's number. The cluster has \(nodeNames(known))." }
    let takesSeveral = action == .contend || action.repeatsAtNodes
    return nodes.count > 1 && !takesSeveral ? "Name one node at a time." : nil
  }

  static func absence(of node: NodeID, among known: [NodeID]) -> String {
    "There is no \(nodeName(node)). The cluster has \(nodeNames(known))."
  }

  /// Every way to split the digits into the IDs of different nodes. There can be several only if an ID has more than one digit.
  private var readings: [[NodeID]] { Self.readings(of: Array(String(number).utf8)[...], among: known) }

  private static func readings(of digits: ArraySlice<UInt8>, among unused: [NodeID]) -> [[NodeID]] {
    if digits.isEmpty { return [[]] }
    return unused.flatMap { (node: NodeID) -> [[NodeID]] in
      let id = Array("\(node)".utf8)
      guard digits.starts(with: id) else { return [] }
      return readings(of: digits.dropFirst(id.count), among: unused.filter { $0 != node }).map { [node] + $0 }
    }
  }
}

extension NodeNumber {
  private static let digitCountMax: Int = 9

  /// Reads a word such as `4`, `s4` or `24`. Returns nil for any other word.
  init?(word: ArraySlice<UInt8>, among known: [NodeID]) {
    let digits = word.dropFirst(word.first == UInt8(ascii: "s") ? 1 : 0)
    guard digits.count <= Self.digitCountMax, let number = UInt32(String(decoding: digits, as: UTF8.self)) else { return nil }
    self.init(Int(number), among: known)
  }

  /// The nodes that a text such as `S4 and S5` mentions, each once. It includes those that do not exist, so that they can be refused.
  static func nodes(mentionedIn text: String, among known: [NodeID]) -> [NodeID] {
    var mentioned: [NodeID] = []
    for word in text.searchWords {
      guard let number = NodeNumber(word: word, among: known) else { continue }
      let nodes = number.nodes.isEmpty ? [NodeID(number.number)] : number.nodes
      mentioned += nodes.filter { !mentioned.contains($0) }
    }
    return mentioned
  }
}

extension Action {
  /// Whether naming several nodes performs the action at each.
  var repeatsAtNodes: Bool { self == .crash || self == .restart || self == .campaign }
}

extension String {
  /// The runs of letters and digits, as lowercase UTF-8.
  var searchWords: [ArraySlice<UInt8>] {
    Array(lowercased().utf8).split { byte in
      let isLetter = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) || byte >= 0x80
      let isDigit = (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
      return !isLetter && !isDigit
    }
  }
}

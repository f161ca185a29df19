import Foundation
import Raft

/// What a process is to do, as its arguments say it.
struct NodeTask {
  /// How long is measured, after the warm-up.
  static let duration = Duration.seconds(3)

  var id: NodeID
  var isFast: Bool
  /// Whether a flight recorder notes what reaches the node.
  var isRecorded: Bool
  var clientCount: Int
  /// Where it keeps its log and leaves its results.
  var directory: String
  /// The connections to the others, which the process has inherited.
  var sockets: [NodeID: Int32]

  /// The arguments, the first of which says that it is a node.
  var arguments: [String] {
    ["node", "\(id)", "\(isFast)", "\(isRecorded)", "\(clientCount)", directory]
      + sockets.sorted { $0.key < $1.key }.flatMap { ["\($0.key)", "\($0.value)"] }
  }

  /// Where a node leaves how long its clients waited.
  static func results(of id: NodeID, in directory: String) -> URL { URL(filePath: "\(directory)/\(id).waits") }

  /// Where a node leaves how many values were committed, the warm-up included.
  static func count(of id: NodeID, in directory: String) -> URL { URL(filePath: "\(directory)/\(id).count") }

  /// Runs the node, and leaves its results.
  func run() throws {
    // Whoever ends first closes its connections.
    signal(SIGPIPE, SIG_IGN)
    var process = try NodeProcess(self)
    let waits = try process.run(for: Self.duration)
    try "\(process.committedCount)".write(to: Self.count(of: id, in: directory), atomically: true, encoding: .utf8)
    try waits.map { "\($0)\n" }.joined().write(to: Self.results(of: id, in: directory), atomically: true, encoding: .utf8)
  }

  init(id: NodeID, isFast: Bool, isRecorded: Bool, clientCount: Int, directory: String, sockets: [NodeID: Int32]) {
    self.id = id
    self.isFast = isFast
    self.isRecorded = isRecorded
    self.clientCount = clientCount
    self.directory = directory
    self.sockets = sockets
  }

  /// Reads the ``arguments``; nil for others.
  init?(arguments: [String]) {
    guard arguments.count >= 6, arguments[0] == "node", let id = NodeID(arguments[1]), let isFast = Bool(arguments[2]),
      let isRecorded = Bool(arguments[3]), let clientCount = Int(arguments[4])
    else { return nil }
    let numbers = arguments[6...].compactMap(UInt64.init)
    let pairs = stride(from: 0, to: numbers.count - 1, by: 2).map { (NodeID(numbers[$0]), Int32(numbers[$0 + 1])) }
    self.init(
      id: id, isFast: isFast, isRecorded: isRecorded, clientCount: clientCount, directory: arguments[5],
      sockets: Dictionary(uniqueKeysWithValues: pairs))
  }
}

import Foundation
import Raft

/// The parameters of a node process, passed as command-line arguments.
struct NodeTask {
  /// The length of the measurement, excluding the warm-up.
  static let duration = Duration.seconds(3)

  var id: NodeID
  var isFast: Bool
  /// Whether to attach a flight recorder to the node.
  var isRecorded: Bool
  var clientCount: Int
  /// The directory for the node's log and results.
  var directory: String
  /// The inherited sockets that connect to the other nodes.
  var sockets: [NodeID: Int32]

  /// The command-line form. The first argument makes the process run as a node.
  var arguments: [String] {
    ["node", "\(id)", "\(isFast)", "\(isRecorded)", "\(clientCount)", directory]
      + sockets.sorted { $0.key < $1.key }.flatMap { ["\($0.key)", "\($0.value)"] }
  }

  /// The file to which a node writes its clients' latencies.
  static func results(of id: NodeID, in directory: String) -> URL { URL(filePath: "\(directory)/\(id).waits") }

  /// The file to which a node writes its number of committed values, including the warm-up.
  static func count(of id: NodeID, in directory: String) -> URL { URL(filePath: "\(directory)/\(id).count") }

  /// Runs the node and writes its results.
  func run() throws {
    // Peers that finish first close their sockets, so suppress SIGPIPE.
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

  /// Parses ``arguments``. Returns nil if they don't describe a node.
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

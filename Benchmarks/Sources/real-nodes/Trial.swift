import Foundation
import Raft

/// One benchmark run of a local cluster, with a process per node.
struct Trial {
  var isFast: Bool
  /// The number of clients at each node.
  var clientCounts: [Int]
  /// Whether to attach flight recorders to the nodes.
  var isRecorded = false

  /// Starts the processes and waits for all of them to exit.
  ///
  /// - Parameter look: Called with the nodes' data directory before it is deleted.
  /// - Returns: The latency of each value, in microseconds.
  func run(_ look: (String) throws -> Void = { _ in }) throws -> [UInt32] {
    let directory = FileManager.default.temporaryDirectory.appending(path: "real-nodes-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: directory) }
    let sockets = try connect()
    let processes = try clientCounts.enumerated().map { position, clientCount in
      let task = NodeTask(
        id: NodeID(position + 1), isFast: isFast, isRecorded: isRecorded, clientCount: clientCount, directory: directory.path,
        sockets: sockets[position])
      return try spawn(task)
    }
    for socket in sockets.flatMap(\.values) { close(socket) }
    for process in processes {
      var status: Int32 = 0
      guard waitpid(process, &status, 0) == process, status == 0 else { throw SystemError("a node ended with status \(status)") }
    }
    try look(directory.path)
    return try clientCounts.indices.flatMap { position in
      try String(contentsOf: NodeTask.results(of: NodeID(position + 1), in: directory.path), encoding: .utf8).split(separator: "\n")
        .compactMap { UInt32($0) }
    }
  }

  /// Creates a socket pair for every pair of nodes. The child processes inherit the sockets.
  private func connect() throws -> [[NodeID: Int32]] {
    var sockets = [[NodeID: Int32]](repeating: [:], count: clientCounts.count)
    for one in sockets.indices {
      for other in sockets.indices where other > one {
        var ends: [Int32] = [0, 0]
        guard socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0 else { throw SystemError("socketpair") }
        sockets[one][NodeID(other + 1)] = ends[0]
        sockets[other][NodeID(one + 1)] = ends[1]
      }
    }
    return sockets
  }

  private func spawn(_ task: NodeTask) throws -> pid_t {
    let program = Bundle.main.executablePath ?? CommandLine.arguments[0]
    var arguments = ([program] + task.arguments).map { strdup($0) } + [nil]
    defer { for argument in arguments { free(argument) } }
    var process: pid_t = 0
    errno = posix_spawn(&process, program, nil, nil, &arguments, [nil])
    if errno != 0 { throw SystemError("start \(program)") }
    return process
  }
}

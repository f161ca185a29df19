/// Compares the fast track with the classic track. Each node is a separate process that syncs its log and exchanges encoded messages over
/// sockets.
///
/// With the argument `recording`, it instead measures the overhead of flight recorders and the speed of verifying their recordings.
///
/// Trials alternate between the tracks so that background load affects both equally. Only the ratios are meaningful.
import Foundation

if let task = NodeTask(arguments: Array(CommandLine.arguments.dropFirst())) {
  try task.run()
  exit(0)
}

let roundCount = 5
if CommandLine.arguments.dropFirst() == ["recording"] {
  try RecordingCost.measure(roundCount: roundCount)
  exit(0)
}

let cells: [(name: String, clientCounts: [Int])] = [
  ("everybody proposes, 16 clients at each of three nodes", [16, 16, 16]),
  ("a follower proposes, one client", [0, 1, 0]),
  ("the leader proposes, 48 clients", [48, 0, 0]),
]
for cell in cells {
  var (fast, classic) = (Measurement(), Measurement())
  for _ in 0..<roundCount {
    classic.add(try Trial(isFast: false, clientCounts: cell.clientCounts).run())
    fast.add(try Trial(isFast: true, clientCounts: cell.clientCounts).run())
  }
  print(cell.name)
  print("  track    values/s  median ms     p99 ms   longest ms")
  print("  classic \(classic.line)")
  print("  fast    \(fast.line)")
  print(
    String(
      format: "  x       %9.2f %10.2f %10.2f", fast.rate / classic.rate, fast.wait(percent: 50) / classic.wait(percent: 50),
      fast.wait(percent: 99) / classic.wait(percent: 99)))
}

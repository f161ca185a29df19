import Runs

extension Run {
  /// Forks the run near its end, again and again.
  mutating func addBranches(_ count: Int) {
    for _ in 0..<count {
      seek(to: cursor - 2)
      fork()
      for _ in 0..<3 { stepForward() }
    }
  }
}

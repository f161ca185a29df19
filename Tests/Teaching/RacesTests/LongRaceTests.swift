import Races
import Runs
import Simulation
import TestSupport
import Testing

@Suite struct LongRaceTests {
  @Test("In a long race, stepping back passes through the states that playing forward had") func steppingBack() throws {
    var run = Start(newCluster: ClusterSettings(nodeCount: 3)).run
    for number in 0..<260 { run.apply(.propose(node: 1, value: "v\(number)")) }
    var forward = RepeatableRace(replaying: run)
    var cursors: [[Int]] = []
    while forward.hasPendingSteps {
      cursors.append([forward.race.fast.cursor, forward.race.classic.cursor])
      _ = forward.playForward()
    }
    var backward = forward
    for expected in cursors.suffix(Sample.size(15, full: 200)).reversed() {
      backward.stepBack()
      #expect([backward.race.fast.cursor, backward.race.classic.cursor] == expected)
    }
  }
}

import Runs
import Simulation

extension Run {
  /// The differences between the states after two events of the current branch, most significant first.
  package func differences(between event: Int, and other: Int) -> [StateDifference] {
    StateComparer(moved(to: event).cluster, moved(to: other).cluster, names: messageNames).differences
  }

  package func moved(to event: Int) -> Run {
    var copy = self
    copy.seek(to: event)
    return copy
  }
}

import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// The last events up to the cursor, as a time-space diagram draws them.
  ///
  /// - Parameter first: the first event of the stretch; behind the cursor there is none, and only what is on its way is seen.
  ///
  /// Complexity: linear in the events of the stretch and what they set off.
  public func timeSpace(from first: Int) -> TimeSpaceView {
    var builder = TimeSpaceBuilder(run: self, first: max(first, 1))
    if builder.first <= cursor {
      for record in records(builder.first...cursor) { builder.add(record) }
    }
    return builder.view
  }

}

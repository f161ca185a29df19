import Raft
import RaftExplanation
import RaftRecording
import RaftSession
import RaftSimulation
import RaftVerification

/// What a component asks for. The compositor carries it out, in order.
enum Order: Sendable {
  /// Give the simulation an input, so many times.
  case act(Input, times: Int = 1)
  /// Perform a command. Real nodes that cannot obey it may have an order that comes closest.
  case perform(Command, atRealNodes: ClusterOrder? = nil)
  /// Perform a line of the palette.
  case line(String)
  /// Perform lines of the palette, as long as all goes well.
  case lines([String])
  /// Keep a line that was typed, for the next time.
  case remember(String)
  /// Put another run in the place of this one.
  case replaceRun(RunSource, asksBeforeLosing: Bool = true)
  /// Go to an event of this branch.
  case seek(Int)
  /// Go to the end of another branch.
  case checkout(Branch.ID)
  /// Compare this branch with another.
  case compare(Branch.ID)
  /// Let a set of messages arrive, after an input that is needed first.
  case carryOut(WhyNot.Way, opening: [Input])
  /// Take the schedule that a search has found.
  case follow(OnwardReport.Counterexample)
  /// Select a node.
  case select(NodeID)
  /// Select a message and focus the messages pane.
  case selectMessage(MessageNumber)
  /// Give a pane the keys.
  case focus(Pane)
  /// Show a stop of the lesson.
  case turn(toStop: Int)
  /// Go on in the lesson.
  case read(ReadingStep)
  /// End play mode.
  case pause
  /// Do what a key does on the main screen.
  case main(Action)
  /// Look for a text in later events.
  case search(String)
  /// Put something on top.
  case open(any Component)
  /// Take away what lies on top.
  case close
  /// Answer the person.
  case say(Notice)
  /// Ask something of the world outside.
  case ask(ScreenEffect)

  /// Answers why nothing happened.
  static func problem(_ text: String) -> Order { .say(Notice(text: text, kind: .problem)) }
}

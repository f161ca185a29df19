import RaftRecording

/// What the state asks of the world outside; the executable carries it out.
public enum ScreenEffect: Hashable, Sendable {
  /// End the program.
  case quit
  /// Paint with another theme.
  case theme(String)
  /// Take mouse events, or leave them to the terminal.
  case mouse(Bool)
  /// Write a new file. Where there is one already the answer is ``ScreenModel/askToReplace(file:with:)``.
  case save(path: String, text: String)
  /// Write a file in place of the one that is there: a person was asked.
  case replace(path: String, text: String)
  /// Write a file with a picture of the screen or of a part, which takes the size and the colours of the screen to make; see
  /// ``ScreenModel/picture(_:of:size:glyphs:theme:)``.
  case picture(path: String, PictureFormat, of: ScreenPart?)
  /// Keep how far the lessons were read, for the next time.
  case keepProgress(String)
  /// Put a line where it can be taken to another program: into the clipboard, and, whole, below the prompt once the program has ended.
  case copy(String)
  /// Give real nodes an order. The answer is ``ClusterScreen/obeyed(_:)``, or a problem.
  case order(ClusterOrder)
  /// Read a scenario file; the answer comes through ``ClusterScreen/load(scenario:from:)``.
  case open(path: String)
}

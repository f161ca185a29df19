/// An error that prevents a recording from being read or replayed.
public enum RecordingError: Error, Hashable, Sendable {
  /// The file is not a recording.
  case foreign
  /// The file can't be read. The associated value is the reason.
  case unreadable(String)
  /// The recording uses a format version that this library doesn't support.
  case otherFormat(UInt64)
  /// The recording was made by a newer version of the library, whose protocol behaviour this version cannot replay.
  case otherBehaviour(UInt64)
  /// The file is corrupt. The associated value describes the problem.
  case damaged(String)
}

extension RecordingError: CustomStringConvertible {
  /// A one-line description of the error.
  public var description: String {
    switch self {
    case .foreign: "is not a node recording"
    case .unreadable(let reason): "cannot be read: \(reason)"
    case .otherFormat(let version):
      "is a recording in format \(version); this version reads format \(RecordingFormat.version)"
    case .otherBehaviour(let version):
      "was recorded by a newer build (behaviour version \(version)); this build replays up to version \(RecordingFormat.behaviourVersion)"
    case .damaged(let what): "is damaged: \(what)"
    }
  }
}

/// An error indicating that a recording can't be read, or that the recordings aren't from the same cluster.
public struct RecordingLoadError: Error, Hashable, Sendable, CustomStringConvertible {
  /// A one-line description that includes the file name.
  public let description: String
}

import Raft
import RaftRecording

/// The result of a replay.
struct Replayed {
  /// The final state of the replay.
  var replay: NodeReplay
  /// The number of recorded states compared.
  var comparedCount = 0
  /// The first mismatch, if any.
  var difference: String?
  /// How the last recording ends.
  var ending: Recording.Ending?

  /// Replays consecutive recordings that one node wrote without restarting in between.
  init(_ recordings: [Recording]) throws {
    replay = NodeReplay(recordings[0].header)
    for (position, recording) in recordings.enumerated() where difference == nil {
      if position > 0 { difference = replay.difference(from: recording.header) }
      try follow(recording)
    }
  }

  private mutating func follow(_ recording: Recording) throws {
    var recording = recording
    while difference == nil, let item = try recording.next() {
      switch item {
      case .input(let input): _ = try replay.take(input)
      case .mark(let mark):
        comparedCount += 1
        difference = replay.difference(from: mark)
      }
    }
    ending = recording.ending
  }
}

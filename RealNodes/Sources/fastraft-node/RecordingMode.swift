import ArgumentParser
import Platform
import Raft
import RaftRecording
import RaftServer

/// What a node's recordings contain.
enum RecordingMode: String, ExpressibleByArgument, CaseIterable {
  case all, hashes, nothing

  /// A recorder that writes into the node's directory, or nil for `nothing`.
  func recorder(in directory: DataDirectory) throws -> FlightRecorder? {
    if self == .nothing { return nil }
    try DataDirectory.create(directory.recordingsPath, mode: 0o700)
    var options = RecorderOptions()
    options.payloads = self == .hashes ? .hashed : .kept
    options.payloadBytesPerSecondMax = 8 << 20
    options.report = { BackgroundOutput.standardError.write("node \(directory.node) \($0)\n") }
    return FlightRecorder(directory: directory.recordingsPath, options: options)
  }
}

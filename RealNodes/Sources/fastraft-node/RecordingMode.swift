import ArgumentParser
import Foundation
import Raft
import RaftRecording

/// What a node's recordings contain.
enum RecordingMode: String, ExpressibleByArgument, CaseIterable {
  case all, hashes, nothing

  /// A recorder that writes into the node's directory, or nil for `nothing`.
  func recorder(for node: NodeID, in directory: String) throws -> FlightRecorder? {
    if self == .nothing { return nil }
    let place = "\(directory)/recordings"
    try FileManager.default.createDirectory(atPath: place, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    var options = RecorderOptions()
    options.payloads = self == .hashes ? .hashed : .kept
    options.payloadBytesPerSecondMax = 8 << 20
    options.report = { FileHandle.standardError.write(Data("node \(node) \($0)\n".utf8)) }
    return FlightRecorder(directory: place, options: options)
  }
}

import Raft

/// Standalone encodings of parts of a recording, for storage outside recording files.
extension NodeInput {
  /// The encoded input.
  package var recordBytes: [UInt8] {
    var writer = RecordWriter(hashesPayloads: false)
    write(to: &writer)
    return writer.bytes
  }

  /// Decodes ``recordBytes``. Returns nil if the bytes are malformed.
  package init?(recordBytes: [UInt8]) {
    var reader = RecordReader(recordBytes[...], hashesPayloads: false)
    guard let input = NodeInput(reading: &reader), reader.problem == nil, reader.isAtEnd else { return nil }
    self = input
  }
}

extension RawNode where Store == MemoryStorage {
  /// The node's complete state, encoded.
  package var recordBytes: [UInt8] {
    var writer = RecordWriter(hashesPayloads: false)
    RecordingHeader.write(RecordingHeader(config: replica.config, node: self), to: &writer)
    return writer.bytes
  }

  /// Decodes ``recordBytes``. Returns nil if the bytes are malformed.
  package init?(recordBytes: [UInt8]) {
    do throws(RecordingError) { self = try RecordingHeader(reading: recordBytes[...]).node } catch { return nil }
  }

  /// A copy of this node with decision logging enabled.
  package var recordingDecisions: RawNode? {
    var config = replica.config
    config.recordsDecisions = true
    var writer = RecordWriter(hashesPayloads: false)
    RecordingHeader.write(RecordingHeader(config: config, node: self), to: &writer)
    return RawNode(recordBytes: writer.bytes)
  }
}

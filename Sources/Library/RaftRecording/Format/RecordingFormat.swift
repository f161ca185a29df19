/// The recording file format.
///
/// ```
/// magic   ┌ length │ checksum ┤ header: version, node, configuration, state ┐  ┌ length │ checksum ┤ input ┐ …
/// 8 bytes   4 bytes  4 bytes                                                   each checksum covers the previous one
/// ```
///
/// A recording starts with the node's complete state, so each file is self-contained. The node's inputs follow, interleaved with periodic
/// state summaries that are used to verify a replay. Fixed-width integers are little-endian.
public enum RecordingFormat {
  /// The format version that this library writes. It is also the only version that it reads.
  public static let version: UInt64 = 1
  /// The newest version of the protocol's behaviour that this library can replay. It can also replay every earlier version.
  ///
  /// The header stores the node's `ProtocolRules`, so a change to the protocol needs no new version. Increment it only to make older builds
  /// refuse recordings that they would misread.
  public static let behaviourVersion: UInt64 = 1

  /// The magic bytes at the start of every recording. The CRLF detects line-ending conversion during a transfer.
  package static let magic: [UInt8] = [0x89] + Array("FRLOG".utf8) + [0x0d, 0x0a]
  /// The largest valid timestamp, in microseconds since the Unix epoch. It leaves enough headroom that time arithmetic can't overflow.
  static let timeMax = UInt64.max / 2
  /// The size of the length and checksum that precede each record.
  static let frameByteCount = 8
}

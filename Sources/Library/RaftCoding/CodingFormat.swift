/// The format of encoded values.
///
/// An encoded value consists of the format version, a type tag, and the value in protobuf encoding. The protobuf fields are those of
/// etcd/raft plus additional ones for the fast track.
///
/// Every future release will read version 1. New fields use unused field numbers, are omitted when empty, and are skipped by older readers.
/// A change that cannot be skipped safely, or that alters a field's meaning, requires a new version. Older releases reject that version
/// with an error that gives its number. No new version is needed for a field that is sent only to peers that have announced support for it,
/// such as an entry's payload digest.
public enum CodingFormat {
  /// The version that this library writes, and the only one it reads.
  public static let version: UInt64 = 1
}

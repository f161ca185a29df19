/// The index of an entry in the log, starting at 1. Zero denotes the position before the first entry.
///
/// This is a plain integer because storage implementations do arithmetic on it. ``NodeID`` and ``Term`` are distinct types, so the three
/// cannot be mixed up.
public typealias LogIndex = UInt64

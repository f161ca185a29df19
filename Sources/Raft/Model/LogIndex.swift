/// The position of an entry in the log, counted from 1. Zero stands before the first entry.
///
/// It is a plain number, as the index of an array is, since storages compute with it. ``NodeID`` and ``Term`` are types of their own, so none of the
/// three is taken for another.
public typealias LogIndex = UInt64

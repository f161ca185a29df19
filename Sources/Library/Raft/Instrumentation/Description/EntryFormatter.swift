/// Formats payloads in the descriptions of entries, messages and ``Ready`` values. Without one, they are quoted and escaped.
public typealias EntryFormatter = ([UInt8]) -> String

/// Formats payloads in the descriptions of entries, messages and ``Ready`` values. The default is ``quotedText(_:)``.
public typealias EntryFormatter = ([UInt8]) -> String

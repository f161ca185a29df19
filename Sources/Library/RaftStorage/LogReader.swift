import Raft
import RaftCoding

/// Reads the records of a log file, and distinguishes a torn tail from corruption.
struct LogReader {
  /// The smallest unit that a disk writes atomically. Every page is a multiple of it.
  private static let sectorByteCount: Int = 512

  private let bytes: [UInt8]
  private let file: String
  private let firstRecordOffset: Int
  /// Whether every record read so far belongs to the file's image (its initial records). See ``LogFormat``.
  private var isInImage: Bool = true
  /// The length of the prefix that the records read so far prove to be durable.
  private var syncedByteCount: Int
  let version: Int
  /// The end of the last record that was read.
  private(set) var offset: Int

  init(_ bytes: [UInt8], file: String, node: NodeID) throws(LogFileError) {
    self.bytes = bytes
    self.file = file
    let line: [UInt8] = Array(bytes.prefix(100).prefix { $0 != UInt8(ascii: "\n") })
    let lastWord: ArraySlice<UInt8> = line.split(separator: UInt8(ascii: " ")).last ?? []
    guard let owner = NodeID(String(decoding: lastWord, as: UTF8.self)), owner != noNode,
      let version: Int = LogFormat.versions.first(where: { bytes.starts(with: LogFormat.firstLine(of: owner, version: $0)) })
    else { throw .unknownFormat(file: file, firstLine: quotedText(line)) }
    if owner != node { throw .otherNode(file: file, found: owner, expected: node) }
    self.version = version
    firstRecordOffset = line.count + 1
    offset = firstRecordOffset
    syncedByteCount = firstRecordOffset
  }

  /// The bytes of the intact records that no record proves to be durable.
  var unprovenTail: [UInt8] { Array(bytes[syncedByteCount..<offset]) }

  /// Reads all records up to the end of the file or a torn tail.
  mutating func remainingRecords() throws(LogFileError) -> [LogRecord] {
    var records: [LogRecord] = []
    while let record: LogRecord = try next() { records.append(record) }
    if isInImage, case .split? = records.first { throw .damaged(file: file, offset: offset, reason: "the file is truncated") }
    return records
  }

  private mutating func next() throws(LogFileError) -> LogRecord? {
    guard let found: (payload: Range<Int>, synced: Int) = bytes.withUnsafeBytes({ LogFormat.read($0, at: offset) }) else {
      if offset == bytes.count || bytes.withUnsafeBytes(isTornTail) { return nil }
      throw .damaged(file: file, offset: offset, reason: "its checksum is wrong")
    }
    let record: LogRecord
    do { record = try LogRecord(decoding: Array(bytes[found.payload])) } catch {
      throw .damaged(file: file, offset: offset, reason: "\(error)")
    }
    offset = found.payload.upperBound
    syncedByteCount = max(syncedByteCount, found.synced)
    if found.synced > 0 { isInImage = false }
    if case .split(let byteCount) = record, byteCount > 0 { isInImage = false }
    return record
  }

  /// Whether an interrupted append can explain the broken record at `offset`.
  private func isTornTail(_ file: UnsafeRawBufferPointer) -> Bool {
    if isInImage && LogFormat.isDamagedImageRecord(file, at: offset) { return false }
    if offset == firstRecordOffset && !mayBeFirstAppend(file) { return false }
    // Unsynced records may survive after a hole, but a record that was written after the broken one had been synced proves damage.
    var hasHole: Bool = false
    for place in offset..<file.count {
      guard let synced: Int = LogFormat.read(file, at: place)?.synced else { continue }
      hasHole = hasHole || isHole(in: file, before: place)
      if !hasHole || synced == 0 || synced > offset { return false }
    }
    return true
  }

  /// Whether the bytes from `offset` to the next intact record contain a hole: a sector that a power failure kept from being written, whose
  /// new bytes read as zeros.
  private func isHole(in file: UnsafeRawBufferPointer, before next: Int) -> Bool {
    func isZero(from start: Int, count: Int) -> Bool { file[start...].prefix(count).allSatisfy { $0 == 0 } }
    let sector: Int = Self.sectorByteCount
    let restCount: Int = sector - offset % sector
    if isZero(from: offset, count: min(restCount, LogFormat.headerByteCount)) {
      // A record may begin with a zero byte. If its length is still right, it has lost nothing in this sector.
      let length = UInt64(littleEndian: file.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
      if length != UInt64(clamping: next - offset - LogFormat.headerByteCount) || length == 0 { return true }
    }
    return stride(from: offset + restCount, to: next, by: sector).contains { isZero(from: $0, count: sector) }
  }

  /// Whether an invalid first record could be the result of an interrupted append to an empty log. If so, the record's `synced` field is
  /// missing, zero or equal to `offset`. Only the first record needs this extra check, because treating it as a torn write would discard
  /// the whole log.
  private func mayBeFirstAppend(_ file: UnsafeRawBufferPointer) -> Bool {
    guard offset + 16 <= file.count else { return true }
    let synced = UInt64(littleEndian: file.loadUnaligned(fromByteOffset: offset + 8, as: UInt64.self))
    return synced == UInt64(offset) || synced == 0
  }
}

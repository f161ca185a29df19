import Platform
import RaftRecording
import Runs
import Traces

/// Reads traces from files and pipes. It can either wait for the end of the input or read only the data that is available so far.
final class TraceInput {
  private struct Source {
    let name: String
    let descriptor: Int32
    /// Whether the source is a pipe, which ends when it is closed. A regular file has no definite end, because it can still grow.
    let isPipe: Bool
    var offset: Int = 0
    var isClosed: Bool = false
  }

  private static let standardInput: String = "-"
  private static let chunkBytes: Int = 1 << 16

  private var sources: [Source] = []
  private(set) var reader: TraceReader

  /// Opens the files, where `-` means standard input.
  ///
  /// - Throws: ``Failure`` if a file cannot be opened.
  init(_ paths: [String]) throws {
    for path in paths {
      let descriptor: Int32 = path == Self.standardInput ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
      guard descriptor >= 0 else { throw Failure.unusable("\(path): \(String(cString: strerror(errno)))") }
      sources.append(
        Source(name: path == Self.standardInput ? "stdin" : path, descriptor: descriptor, isPipe: Self.size(of: descriptor) == nil))
    }
    reader = TraceReader(files: sources.map(\.name))
  }

  deinit { for source in sources { close(source.descriptor) } }

  var title: String { reader.title }
  var hasOpenPipe: Bool { sources.contains { $0.isPipe && !$0.isClosed } }

  /// Whether a file was written to so recently that its writer may still be running.
  func wasWritten(withinSeconds seconds: Double) -> Bool {
    sources.contains { (source: Source) -> Bool in
      let date: Date? = (try? FileManager.default.attributesOfItem(atPath: source.name))?[.modificationDate] as? Date
      return date.map { abs($0.timeIntervalSinceNow) < seconds } ?? false
    }
  }

  /// The size of a regular file, or nil for anything else.
  private static func size(of descriptor: Int32) -> Int? {
    var entry: stat = stat()
    return fstat(descriptor, &entry) == 0 && entry.st_mode & S_IFMT == S_IFREG ? Int(entry.st_size) : nil
  }

  /// Reads what has been written so far, and returns whether anything changed.
  ///
  /// - Parameter waits: Whether to wait until the pipes are closed.
  @discardableResult
  func read(waits: Bool) throws -> Bool {
    // If a file has shrunk, it is being rewritten, so read all files again from the start.
    if sources.allSatisfy({ !$0.isPipe }), sources.contains(where: { Self.size(of: $0.descriptor) ?? 0 < $0.offset }) {
      reader = TraceReader(files: sources.map(\.name))
      for file in sources.indices { sources[file].offset = Int(lseek(sources[file].descriptor, 0, SEEK_SET)) }
    }
    var hasChanged: Bool = false
    var rounds: Int = 0
    var atEnd: Set<Int> = []
    // Limit the reads, so that a pipe that always has data can't block drawing.
    while waits || !hasOpenPipe || rounds < 64 {
      let files: [Int] = sources.indices.filter { !sources[$0].isClosed && !atEnd.contains($0) }
      var requests: [pollfd] = files.map { pollfd(fd: sources[$0].descriptor, events: Int16(POLLIN), revents: 0) }
      if files.isEmpty || poll(&requests, nfds_t(files.count), waits ? -1 : 0) == 0 { break }
      for (file, request) in zip(files, requests) where request.revents != 0 {
        guard let bytes = SystemFile.piece(from: request.fd, countMax: Self.chunkBytes) else {
          throw Failure.unusable("\(sources[file].name): \(String(cString: strerror(errno)))")
        }
        sources[file].offset += bytes.count
        if bytes.isEmpty { atEnd.insert(file) }
        sources[file].isClosed = bytes.isEmpty && sources[file].isPipe
        hasChanged = hasChanged || !bytes.isEmpty || sources[file].isClosed
        do throws(TraceError) { try reader.read(bytes, file: file) } catch { throw Failure.unusable(error.description) }
      }
      rounds += 1
    }
    return hasChanged
  }

  /// Validates the trace that has been read so far.
  ///
  /// - Parameter isComplete: Whether the input has ended. If so, an unterminated last line is parsed too.
  /// - Returns: The runs, and the reader's warnings.
  func check(isComplete: Bool) throws -> (runs: [TraceRun], warnings: [String]) {
    do throws(TraceError) { return try reader.checked(isComplete: isComplete) } catch { throw Failure.unusable(error.description) }
  }

  var noEvents: Failure { .unusable(reader.noEvents.description) }
}

extension TraceInput {
  /// Whether standard input is a pipe or a non-empty file.
  static var hasStandardInput: Bool {
    var entry: stat = stat()
    return fstat(STDIN_FILENO, &entry) == 0 && entry.st_mode & S_IFMT != S_IFCHR && size(of: STDIN_FILENO) != 0
  }

  /// Returns the trace files at the given paths. Returns nil if any path is a recording or is invalid, so that the caller can pass the
  /// paths to the recording loader instead.
  static func files(in paths: [String]) -> [String]? {
    var files: [String] = paths.isEmpty ? [standardInput] : []
    for path in paths {
      guard let isDirectory = path == standardInput ? false : SystemFile.isDirectory(path) else { return nil }
      guard isDirectory else {
        if isRecording(path) { return nil }
        files.append(path)
        continue
      }
      let names: [String] = ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).sorted()
      let inside: [String] = names.filter { !$0.hasPrefix(".") }.map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }.filter(isRegular)
      guard (try? RecordingFiles.paths(in: [path]))?.isEmpty == true, !inside.isEmpty else { return nil }
      files += inside
    }
    return files
  }

  private static func isRegular(_ path: String) -> Bool {
    var entry: stat = stat()
    return stat(path, &entry) == 0 && entry.st_mode & S_IFMT == S_IFREG
  }

  /// Whether the file is a node recording, judging by its first bytes. Pipes are judged by name only, because reading would consume data.
  private static func isRecording(_ path: String) -> Bool {
    guard path != standardInput, isRegular(path), let head = SystemFile.bytes(of: path, countMax: RecordingFormat.magic.count) else {
      return path.hasSuffix(".frlog")
    }
    return head == RecordingFormat.magic || (path.hasSuffix(".frlog") && RecordingFormat.magic.starts(with: head))
  }

  /// Whether a file is a trace rather than a scenario, which may mention events in its comments.
  static func isTrace(_ path: String) -> Bool {
    guard isRegular(path), let head = SystemFile.bytes(of: path, countMax: TraceLimits.lineBytes) else { return false }
    return TraceReader.isTrace(head)
      && (try? Scenario.parse(String(decoding: head, as: UTF8.self), file: path, rules: .ofUnmarkedFiles)) == nil
  }

  /// The runs in a file, or nil if it is not a trace.
  static func runs(ifTrace path: String) throws -> [TraceRun]? {
    guard isRegular(path), !isRecording(path), let input = try? TraceInput([path]), (try? input.read(waits: true)) != nil,
      input.reader.eventCount > 0 || isTrace(path)
    else { return nil }
    let (runs, warnings): ([TraceRun], [String]) = try input.check(isComplete: true)
    Output.warn(warnings)
    return runs.isEmpty ? nil : runs
  }
}

extension SystemFile {
  /// Calls `read` once and returns the bytes, or nil on error. Unlike ``bytes(from:countMax:)``, it does not wait for more data.
  fileprivate static func piece(from descriptor: Int32, countMax: Int) -> [UInt8]? {
    var bytes: [UInt8] = Array(repeating: 0, count: countMax)
    while true {
      let count: Int = read(descriptor, &bytes, countMax)
      if count >= 0 { return Array(bytes[..<count]) }
      if errno != EINTR { return nil }
    }
  }
}

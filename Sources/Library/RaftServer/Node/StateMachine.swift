#if RealNodes
  /// The replicated application. Every node applies the same commands to its copy, in the same order.
  ///
  /// ```swift
  /// struct Counter: StateMachine {
  ///   var sum = 0
  ///   init() {}
  ///   init(restoring data: [UInt8]) throws { sum = Int(String(decoding: data, as: UTF8.self)) ?? 0 }
  ///   mutating func apply(_ command: [UInt8]) -> Int { sum += Int(command[0]); return sum }
  ///   var snapshot: [UInt8] { Array("\(sum)".utf8) }
  /// }
  /// ```
  ///
  /// `StateMachineConformance` in `RaftTesting` tests an implementation.
  public protocol StateMachine: Sendable {
    /// The result of a command, which is returned to its proposer.
    associatedtype Answer: Sendable

    /// Restores the state from a ``snapshot``.
    init(restoring data: [UInt8]) throws

    /// Applies a committed command. It must be deterministic: no clock, no random numbers, no iteration over a `Set`.
    mutating func apply(_ command: [UInt8]) -> Answer

    /// Switches to the commands and snapshot format of `version`. It is called at the same log index on every node, once all members support
    /// that version (``ServerConfig/stateMachineVersion``). Versions may be skipped. Include the version in ``snapshot``.
    mutating func upgrade(to version: UInt16)

    /// Called once in a cluster that was restored from a ``Backup``, at the same log index on every node and before any new command.
    /// `generation` is a random number below 2⁴⁸ that differs between restores. Use it to avoid issuing version numbers or other IDs again
    /// that the original cluster issued after the backup was taken.
    mutating func beginGeneration(_ generation: UInt64)

    /// The serialized state.
    var snapshot: [UInt8] { get }

    /// Roughly how many bytes the state takes, or nil if that is unknown. It is read after every command, so it must be cheap.
    ///
    /// When the state has shrunk to less than half, the node takes a snapshot, which frees the deleted data in its log and its previous
    /// snapshot. Without this number, that data stays until new commands have filled the log.
    var estimatedByteCount: Int? { get }

    /// Captures the current state and returns a byte source for its ``snapshot``. A background thread reads the source while the node
    /// continues to apply commands.
    ///
    /// The default implementation serializes the state immediately, which blocks the thread that sends heartbeats. This takes too long if
    /// the state is larger than a few megabytes. A state machine with value semantics can return
    /// `ByteSource { try $0(self.snapshot[...]) }` instead. A very large state machine should write its snapshot in chunks.
    func captureSnapshot() -> ByteSource

    /// Restores the state from a ``snapshot`` that is read piece by piece. The default reads all of it and calls ``init(restoring:)``.
    init(readingSnapshot reader: ByteReader) throws

    /// Applies a command without copying it out of its log entry. The default implementation copies the command and calls ``apply(_:)``. A
    /// state machine that stores slices of `command` shares their memory with the log.
    mutating func apply(sharing command: ArraySlice<UInt8>) -> Answer
  }

  extension StateMachine {
    /// The default implementation does nothing.
    public mutating func upgrade(to version: UInt16) {}

    /// The default implementation does nothing.
    public mutating func beginGeneration(_ generation: UInt64) {}

    /// By default, the size is unknown.
    public var estimatedByteCount: Int? { nil }

    /// By default, serializes the whole state immediately.
    public func captureSnapshot() -> ByteSource { ByteSource(snapshot) }

    /// By default, reads the whole snapshot into memory.
    public init(readingSnapshot reader: ByteReader) throws { try self.init(restoring: reader.read(reader.remainingCount)) }

    /// By default, copies the command and calls ``apply(_:)``.
    public mutating func apply(sharing command: ArraySlice<UInt8>) -> Answer { apply(Array(command)) }
  }
#endif

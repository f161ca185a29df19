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

    /// The serialized state.
    var snapshot: [UInt8] { get }
  }

  extension StateMachine {
    /// Does nothing.
    public mutating func upgrade(to version: UInt16) {}
  }
#endif

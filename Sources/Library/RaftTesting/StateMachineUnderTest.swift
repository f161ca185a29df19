/// A state machine that can be tested with ``StateMachineConformance``.
///
/// ```swift
/// struct Counter: StateMachineUnderTest {
///   var sum = 0
///   init() {}
///   init(restoring data: [UInt8]) throws { sum = Int(String(decoding: data, as: UTF8.self)) ?? 0 }
///   mutating func apply(_ payload: [UInt8]) { sum += Int(payload[0]) }
///   var snapshot: [UInt8] { Array("\(sum)".utf8) }
///   static func payload(_ number: Int) -> [UInt8] { [UInt8(number % 10)] }
/// }
/// ```
public protocol StateMachineUnderTest {
  /// Creates the initial state.
  init()

  /// Restores the state from snapshot data.
  init(restoring data: [UInt8]) throws

  /// Applies a committed payload. This must be deterministic: it must not depend on clocks, random numbers or `Set` iteration order.
  mutating func apply(_ payload: [UInt8])

  /// The serialized state. Equal states must produce equal bytes.
  var snapshot: [UInt8] { get }

  /// Returns the payload for client request `number`. The same payload may be applied more than once.
  static func payload(_ number: Int) -> [UInt8]
}

import Foundation
import Synchronization

/// Ports of this machine, one after the other, where nobody listens.
///
/// They lie below those that a system gives to outgoing connections: otherwise a connection can have the port of a node that is to start.
enum PortBlock {
  private static let size = 320
  private static let firstPorts = Array(stride(from: 10_000, to: 32_000, by: size))
  private static let tried = Atomic(0)

  /// Takes a block for as long as this process lives: it listens on the first port itself, which tells everybody else who looks for a block.
  ///
  /// - Returns: the first port. The others are for nodes.
  static func take() -> Int {
    while true {
      let number = tried.add(1, ordering: .relaxed).newValue + Int(ProcessInfo.processInfo.processIdentifier)
      let first = firstPorts[number % firstPorts.count]
      let sign = LoopbackSocket()
      if sign.listens(on: first) && (first + 1..<first + size).allSatisfy(isFree) { return first }
      sign.hangUp()
    }
  }

  private static func isFree(_ port: Int) -> Bool {
    let visitor = LoopbackSocket()
    defer { visitor.hangUp() }
    return !visitor.connects(to: port)
  }
}

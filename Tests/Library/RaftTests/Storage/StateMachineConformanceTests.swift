import Raft
import RaftTesting
import Testing

@Suite("The conformance suite for state machines") struct StateMachineConformanceTests {
  /// A state machine that sums its inputs. `Behavior` selects which bug it has.
  private struct Sum<Behavior: SumBehavior>: StateMachineUnderTest {
    private var sum = 0
    private var count = 0

    init() {}

    init(restoring data: [UInt8]) throws {
      let numbers = String(decoding: data, as: UTF8.self).split(separator: " ").compactMap { Int($0) }
      (sum, count) = (numbers[0], Behavior.forgetsCount ? 0 : numbers[1])
    }

    mutating func apply(_ payload: [UInt8]) {
      sum += Int(payload[0]) + Behavior.noise()
      count += 1
    }

    var snapshot: [UInt8] { Array("\(sum) \(count)".utf8) }

    static func payload(_ number: Int) -> [UInt8] { [UInt8(number % 100), 0, UInt8(number / 100)] }
  }

  private protocol SumBehavior {
    static var forgetsCount: Bool { get }
    static func noise() -> Int
  }

  private enum Good: SumBehavior {
    static let forgetsCount = false
    static func noise() -> Int { 0 }
  }

  private enum Forgetful: SumBehavior {
    static let forgetsCount = true
    static func noise() -> Int { 0 }
  }

  private enum Nondeterministic: SumBehavior {
    static let forgetsCount = false
    static func noise() -> Int { Int.random(in: 0...1_000) }
  }

  @Test("It accepts a correct state machine on either track and any correct storage", arguments: [false, true]) func sound(fast: Bool)
    throws
  {
    #expect(try StateMachineConformance.flaws(of: Sum<Good>.self, fast: fast, seeds: 1...4) == [])
    #expect(try StateMachineConformance.flaws(of: Sum<Good>.self, on: SoundStorage.self, fast: fast, seeds: 1...2) == [])
  }

  @Test("It detects a non-deterministic state machine") func nondeterministic() throws {
    let flaws = try StateMachineConformance.flaws(of: Sum<Nondeterministic>.self, seeds: 1...3)
    #expect(flaws.count == 3 && flaws.allSatisfy { $0.kind == .statesDiffer })
  }

  @Test("It detects incomplete snapshots") func incompleteSnapshots() throws {
    let flaws = try StateMachineConformance.flaws(of: Sum<Forgetful>.self)
    #expect(!flaws.isEmpty && flaws.allSatisfy { $0.kind == .snapshotDiffers })
  }

  @Test("It detects the effects of a storage that does not sync") func storage() throws {
    let flaws = try StateMachineConformance.flaws(of: Sum<Good>.self, on: ForgettingStorage.self)
    #expect(!flaws.isEmpty && flaws.allSatisfy { [.entriesDiffer, .nodeStopped, .noRest].contains($0.kind) })
  }
}

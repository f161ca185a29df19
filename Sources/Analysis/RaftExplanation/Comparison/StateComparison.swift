import RaftSession
import RaftSimulation

/// The differences between two states of a run. If the states are on different branches, this includes where the branches diverge.
public struct StateComparison: Hashable, Sendable {
  public struct Place: Hashable, Sendable {
    public var branch: Branch.ID
    public var branchName: String
    /// The number of the event that produced the state.
    public var event: Int

    /// A description such as `event 41 of main`.
    public var text: String { "event \(event) of \(branchName)" }
  }

  /// The event at which two branches are compared.
  public enum Moment: Hashable, Sendable {
    case cursor
    /// The event number at which the shorter branch ends.
    case lastOfBoth
  }

  /// The first event after which two branches have different states.
  public struct Divergence: Hashable, Sendable {
    public var event: Int
    /// The command that the first branch runs at the diverging event. Nil if that branch has already ended.
    public var one: String?
    /// The command that the second branch runs at the diverging event. Nil if that branch has already ended.
    public var other: String?
    /// The differences between the branches right after the diverging event.
    public var differences: [StateDifference]

    public func text(_ comparison: StateComparison) -> String {
      func words(_ place: Place, _ command: String?) -> String {
        "\(place.branchName) \(command.map { "continues with :\($0)" } ?? "has already ended")"
      }
      return "they diverge at event \(event): \(words(comparison.one, one)), \(words(comparison.other, other))"
    }
  }

  public var one: Place
  public var other: Place
  /// The differences, most significant first. Empty if the states are identical.
  public var differences: [StateDifference]
  /// Where the branches diverge. Nil if they don't, or if both states are on the same branch.
  public var branchDivergence: Divergence?
  /// The event at which the branches were compared. Nil if both states are on the same branch.
  public var moment: Moment?

  public var momentText: String? {
    switch moment {
    case .cursor: "both at the current event, \(one.event)"
    case .lastOfBoth: "both at event \(one.event), the last one they both have"
    case nil: nil
    }
  }
}

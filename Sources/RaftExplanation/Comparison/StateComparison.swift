import RaftSession
import RaftSimulation

/// The differences between two states of a run and, if they are on different branches, where those diverge.
public struct StateComparison: Hashable, Sendable {
  public struct Place: Hashable, Sendable {
    public var branch: Branch.ID
    public var branchName: String
    /// The state is the one after this event.
    public var event: Int

    /// `event 41 of main`.
    public var text: String { "event \(event) of \(branchName)" }
  }

  /// The moment at which two branches are compared.
  public enum Moment: Hashable, Sendable {
    case cursor
    /// The last event that both branches have.
    case lastOfBoth
  }

  /// The first event after which two branches have different states.
  public struct Divergence: Hashable, Sendable {
    public var event: Int
    /// That event's command on the first branch. Nil if the branch has ended.
    public var one: String?
    /// That event's command on the second branch. Nil if the branch has ended.
    public var other: String?
    /// The differences right after that event.
    public var differences: [StateDifference]

    public func text(_ comparison: StateComparison) -> String {
      func words(_ place: Place, _ command: String?) -> String {
        "\(place.branchName) \(command.map { "continues with :\($0)" } ?? "ends before")"
      }
      return "they diverge at event \(event): \(words(comparison.one, one)), \(words(comparison.other, other))"
    }
  }

  public var one: Place
  public var other: Place
  /// The most significant difference first. Empty if the states are identical.
  public var differences: [StateDifference]
  /// Nil unless two branches are compared and they diverge.
  public var parting: Divergence?
  /// Nil if two events of one branch are compared.
  public var moment: Moment?

  public var momentText: String? {
    switch moment {
    case .cursor: "both at event \(one.event), where you are"
    case .lastOfBoth: "both at event \(one.event), the last one they both have"
    case nil: nil
    }
  }

  /// One line that names the first difference.
  public var headline: String {
    guard let first = differences.first else { return "\(one.text) and \(other.text) are identical" }
    let others = differences.count == 1 ? "" : ", and \(counted(differences.count - 1, "other difference"))"
    return "\(one.text) vs. \(other.text): \(first.text)\(others)"
  }
}

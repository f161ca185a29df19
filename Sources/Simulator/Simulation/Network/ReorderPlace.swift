/// Where to move a message in the delivery order.
public enum ReorderPlace: String, Hashable, Sendable, CaseIterable {
  case first
  case last
}

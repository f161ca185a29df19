/// Where to move a message in the delivery order.
package enum ReorderPlace: String, Hashable, Sendable, CaseIterable {
  case first
  case last
}

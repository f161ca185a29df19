/// A size constraint, in rows or columns, for one part of a split layout.
package enum Extent: Hashable, Sendable {
  /// A fixed number of cells, reduced only if there isn't enough space.
  case exactly(Int)
  /// A share of the remaining space, proportional to the given weight.
  case share(Int)
  /// A minimum number of cells, plus one share of the remaining space.
  case atLeast(Int)

  /// The number of cells that this part gets before the remaining space is shared out.
  var minimum: Int {
    switch self {
    case .exactly(let cells), .atLeast(let cells): max(0, cells)
    case .share: 0
    }
  }

  /// This extent's relative share of the space that remains after every extent has received its minimum.
  var weight: Int {
    switch self {
    case .exactly: 0
    case .share(let weight): max(0, weight)
    case .atLeast: 1
    }
  }

  /// Divides `total` among the extents. If space is short, earlier extents take priority. If no extent has a weight, the remainder is
  /// unused. Cells left over from rounding go to the earlier extents, so the result is deterministic.
  static func lengths(of extents: [Extent], in total: Int) -> [Int] {
    var left = max(0, total)
    var lengths = extents.map { extent in
      let length = min(extent.minimum, left)
      left -= length
      return length
    }
    var weightLeft = extents.reduce(0) { $0 + $1.weight }
    for (index, extent) in extents.enumerated() where extent.weight > 0 {
      let share = (left * extent.weight + weightLeft - 1) / weightLeft
      lengths[index] += share
      left -= share
      weightLeft -= extent.weight
    }
    return lengths
  }
}

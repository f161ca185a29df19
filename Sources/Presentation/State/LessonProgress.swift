/// How far a person has read in each lesson, in lines such as `leader-election 4/9`.
public struct LessonProgress: Hashable, Sendable {
  /// The furthest text that was read, and how many there are.
  struct Mark: Hashable, Sendable {
    var stop: Int
    var count: Int

    /// Whether the lesson was read to its end.
    var isWhole: Bool { stop >= count }
  }

  private var marks: [String: Mark] = [:]

  /// Nothing was read.
  public init() {}

  /// What a file holds. Lines that nobody understands are left out.
  public init(text: String) {
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ")
      let numbers = words.last?.split(separator: "/").compactMap { Int($0) } ?? []
      if words.count == 2, numbers.count == 2, numbers.allSatisfy({ $0 > 0 }) {
        marks[String(words[0])] = Mark(stop: numbers[0], count: numbers[1])
      }
    }
  }

  /// What a file is to hold.
  public var text: String { marks.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value.stop)/\($0.value.count)\n" }.joined() }

  /// How far a lesson was read; nil where it was never opened.
  subscript(name: String) -> Mark? { marks[name] }

  /// Takes in what was read at another time; the furthest counts.
  public mutating func add(_ other: LessonProgress) {
    marks.merge(other.marks) { own, other in own.count == other.count && own.stop < other.stop ? other : own }
  }

  /// Takes note of a text that is read.
  ///
  /// - Returns: whether it is further than ever.
  mutating func reach(_ stop: Int, of count: Int, in name: String) -> Bool {
    if let mark = marks[name], mark.count == count, mark.stop >= stop { return false }
    marks[name] = Mark(stop: stop, count: count)
    return true
  }
}

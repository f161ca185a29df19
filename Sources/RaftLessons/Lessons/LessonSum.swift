import RaftExplanation

/// Sums in a lesson's sentences: `4 + 5 − 6 = 3`.
enum LessonSum {
  /// Whether the word at a position belongs to a sum that is right.
  static func holds(at position: Int, in words: [LessonWord]) -> Bool {
    var (first, last) = (position, position)
    while first > 0, isPart(words[first - 1]) { first -= 1 }
    while last + 1 < words.count, isPart(words[last + 1]) { last += 1 }
    let sides = words[first...last].split { $0.text == "=" }
    guard sides.count == 2, let left = total(sides[0]), let right = total(sides[1]) else { return false }
    return left == right
  }

  private static func isPart(_ word: LessonWord) -> Bool { word.isInDigits || ["+", "−", "="].contains(word.text) }

  private static func total(_ words: ArraySlice<LessonWord>) -> Int? {
    var sum = 0
    var sign = 1
    for word in words {
      switch word.text {
      case "+": sign = 1
      case "−": sign = -1
      default:
        guard let number = word.number else { return nil }
        sum += sign * number
      }
    }
    return sum
  }
}

/// Compares what a lesson says with what its run answers.
///
/// Small numbers may be words, a sentence may begin with a capital letter, a value may stand in quotation marks, and the dot that the log matrix
/// draws may be read as a no-op.
enum LessonClaim {
  private static let numbers = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
  ]

  static func agrees(_ said: String, with answer: String) -> Bool { normal(said) == normal(answer) }

  private static func normal(_ text: String) -> String {
    let lowercased = text.lowercased().filter { $0 != "‘" && $0 != "’" }
    switch lowercased {
    case "no": return "0"
    case "a no-op": return "·"
    default: return numbers.firstIndex(of: lowercased).map(String.init) ?? lowercased
    }
  }
}

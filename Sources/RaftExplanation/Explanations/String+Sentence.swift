extension String {
  /// The text as a sentence begins.
  var asSentence: String { prefix(1).uppercased() + dropFirst() }

  /// The text as it follows a colon. Names of nodes and rules, such as `S1` and `R10`, stay as they are.
  var afterColon: String {
    let second = dropFirst().first
    return second?.isNumber == true || second?.isUppercase == true ? self : prefix(1).lowercased() + dropFirst()
  }
}

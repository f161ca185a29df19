import TextFormats

/// What a column of a class's table holds, judging by its heading.
enum ColumnKind {
  case name, firstName, lastName, identifier, address, answer, other

  private static let answerWords: Set<String> = [
    "token", "tokens", "answer", "response", "task", "exercise", "question", "problem", "part", "page", "link", "submission", "attempt",
    "solution", "hand",
  ]
  /// Words that show that a name or a number is not the student's.
  private static let unrelatedWords: Set<String> = [
    "file", "course", "assignment", "quiz", "test", "lesson", "section", "group", "team", "class", "teacher", "instructor", "tutor", "ta",
    "grader", "partner", "middle", "form", "school",
  ]
  private static let nameWords: Set<String> = [
    "name", "names", "fullname", "student", "students", "participant", "learner", "respondent", "who", "nom", "nombre", "nome", "naam",
    "姓名", "氏名", "名前", "이름",
  ]
  private static let firstNameWords: Set<String> = ["firstname", "forename", "vorname", "prénom", "voornaam"]
  private static let lastNameWords: Set<String> = ["lastname", "surname", "nachname", "apellido", "apellidos", "cognome", "achternaam"]
  private static let identifierWords: Set<String> = ["id", "sid", "netid", "studentid", "identifier", "number", "no", "matrikelnummer"]
  private static let addressWords: Set<String> = ["email", "mail", "username", "user", "login"]

  init(heading: String) {
    let words = Set(Self.words(of: heading))
    func has(_ wanted: Set<String>) -> Bool { !words.isDisjoint(with: wanted) }
    let isPartOfName = has(["name"]) || words.count == 1
    let isFirst = has(Self.firstNameWords) || isPartOfName && has(["first", "given"])
    let isLast = has(Self.lastNameWords) || isPartOfName && has(["last", "family"])
    let asksForName = has(["name"]) && has(["your", "full", "student"])
    if heading.contains(text: "@") {
      self = .other
    } else if isFirst != isLast {
      self = isFirst ? .firstName : .lastName
    } else if asksForName {
      self = .name
    } else if has(Self.answerWords) {
      self = .answer
    } else if has(Self.unrelatedWords) {
      self = .other
    } else if has(Self.addressWords) {
      self = .address
    } else if has(Self.identifierWords) {
      self = .identifier
    } else {
      self = has(Self.nameWords) ? .name : .other
    }
  }

  /// The lowercased words of `First name`, `first_name` or `FirstName`.
  static func words(of text: String) -> [String] {
    var spaced: [Unicode.Scalar] = []
    for scalar in text.unicodeScalars {
      if let last = spaced.last, ("a"..."z").contains(last), ("A"..."Z").contains(scalar) { spaced.append(" ") }
      spaced.append(scalar)
    }
    return spaced.split { !$0.properties.isAlphabetic }.map { Keyword.folded(SourceText.string($0)) }
  }
}

import Tables
import TextFormats

/// A column of a class's table, and what it holds, judging by its heading.
struct ClassColumn {
  enum Kind {
    case name, firstName, lastName, identifier, address, answer
    /// The name or the number of a tutor, a partner or a course, for example.
    case unrelated
    case other
  }

  private static let answerWords: Set<String> = [
    "token", "tokens", "answer", "answers", "response", "task", "tasks", "exercise", "exercises", "question", "problem", "part", "page",
    "link", "submission", "attempt", "attempts", "solution", "solutions", "hand", "aufgabe", "exercice", "ejercicio",
  ]
  private static let taskWords: Set<String> = ["task", "tasks", "exercise", "question", "problem", "part", "page", "aufgabe"]
  private static let otherPeopleWords: Set<String> = [
    "ta", "tas", "gsi", "teacher", "instructor", "tutor", "tutorin", "tutors", "grader", "graded", "marked", "marker", "assistant",
    "professor", "prof",
    "lecturer", "supervisor", "advisor", "adviser", "mentor", "demonstrator", "reviewer", "partner", "partners", "teammate", "teammates",
    "collaborator", "collaborators", "buddy", "friend", "parent", "guardian", "leader", "staff", "dozent", "betreuer", "enseignant",
    "professeur", "profesor",
  ]
  /// A token in such a column is usually not the student's.
  private static let otherWorkWords: Set<String> = [
    "feedback", "comment", "comments", "right", "correct", "model", "key", "reference", "example", "sample", "hint", "peer", "reviewed",
  ]
  private static let otherThingWords: Set<String> = [
    "file", "course", "assignment", "homework", "quiz", "test", "lesson", "section", "group", "team", "class", "middle", "form", "school",
    "lab", "project", "module", "university", "department", "tutorial", "comment", "comments", "note", "notes", "remarks", "status",
    "result",
  ]
  private static let nameWords: Set<String> = [
    "name", "names", "fullname", "student", "students", "participant", "learner", "respondent", "who", "nom", "nombre", "nome", "naam",
    "姓名", "氏名", "名前", "이름",
  ]
  private static let firstNameWords: Set<String> = ["firstname", "forename", "vorname", "prénom", "voornaam"]
  private static let lastNameWords: Set<String> = ["lastname", "surname", "nachname", "apellido", "apellidos", "cognome", "achternaam"]
  private static let identifierWords: Set<String> = ["id", "sid", "netid", "studentid", "identifier", "number", "no", "matrikelnummer"]
  private static let addressWords: Set<String> = ["email", "mail", "username", "user", "login"]
  /// The words that leave no doubt about whose name a heading asks for.
  private static let plainWords: Set<String> = [
    "your", "you", "my", "full", "first", "last", "given", "family", "and", "what", "is", "are", "s", "please", "enter", "type", "write",
    "here", "below", "the", "of", "q", "legal", "display", "e", "address", "completo", "complet", "ihr", "dein", "votre", "de", "famille",
  ]
  private static let taskNumberLengthMax: Int = 2

  let heading: String
  let kind: Kind
  /// Whether the heading has no word that could make it someone else's, as "Name of your pet" has.
  let isPlain: Bool

  init(heading: String) {
    self.heading = singleLine(heading)
    let all = HeadingWord.words(of: heading).filter { !$0.isNumber }
    // A remark, as in "Your name (not your partner's)", does not count. One word, as in "Name (TA)", does.
    let main = all.prefix(1) + all.dropFirst().prefix { word in !word.gap.utf8.contains { "(?,".utf8.contains($0) } }
    let remark = Set(all.dropFirst(main.count).map { $0.text })
    let namesOwner = !remark.isDisjoint(with: Self.otherPeopleWords) && !remark.contains("not")
    let hasRemark = remark.count > 1 && !namesOwner && Self.kind(of: main.map { $0.text }) != .other
    let words = (hasRemark ? Array(main) : all).map { $0.text }
    kind = heading.contains(text: "@") ? .other : Self.kind(of: words)
    let vocabulary = [Self.plainWords, Self.nameWords, Self.firstNameWords, Self.lastNameWords, Self.addressWords, Self.identifierWords]
    isPlain = words.allSatisfy { word in vocabulary.contains { $0.contains(word) } }
  }

  var isAboutOtherPerson: Bool { HeadingWord.words(of: heading).contains { Self.otherPeopleWords.contains($0.text) } }
  var mayHoldOthersWork: Bool { isAboutOtherPerson || HeadingWord.words(of: heading).contains { Self.otherWorkWords.contains($0.text) } }
  var firstWord: String? { HeadingWord.words(of: heading).first?.text }
  var isName: Bool { kind == .name || kind == .firstName || kind == .lastName }
  var identifiesStudent: Bool { isName || kind == .identifier || kind == .address }

  /// Whether a column with this heading says which task a row is for.
  var listsTasks: Bool { firstWord.map(Self.taskWords.contains) ?? false }

  /// Whether the text is like `Task 2` or `Q2`, and not like the surnames Page and Link, or the user name `q1234`.
  static func isTaskLabel(_ text: String) -> Bool {
    let words = HeadingWord.words(of: text)
    guard words.count > 1 else { return false }
    let length = words[1].text.utf8.count
    if answerWords.contains(words[0].text) { return words[1].isNumber || length == 1 }
    let isShortNumber = words[1].isNumber && length <= taskNumberLengthMax
    // "T J" is more likely a student's initials.
    if words[0].text == "t" { return isShortNumber }
    return ["q", "ex", "hw"].contains(words[0].text) && (isShortNumber || length == 1)
  }

  private static func kind(of list: [String]) -> Kind {
    let words = Set(list)
    func has(_ wanted: Set<String>) -> Bool { !words.isDisjoint(with: wanted) }
    let isPartOfName = has(["name"]) || words.count == 1
    let isFirst = has(firstNameWords) || isPartOfName && has(["first", "given"])
    let isLast = has(lastNameWords) || isPartOfName && has(["last", "family"])
    let asksForName = [["your", "name"], ["full", "name"], ["student", "name"]].contains { phrase in
      list.indices.contains { list[$0...].starts(with: phrase) }
    }
    let startsWithOwnName = list.starts(with: ["your", "name"]) || list.starts(with: ["your", "full", "name"])
    if has(otherPeopleWords) && !startsWithOwnName { return .unrelated }
    if isFirst != isLast { return isFirst ? .firstName : .lastName }
    if asksForName || list == ["you"] || list == ["about", "you"] { return .name }
    if has(answerWords) { return .answer }
    if has(otherThingWords) { return .unrelated }
    if has(addressWords) && list.last != "id" { return .address }
    if has(identifierWords) { return .identifier }
    return has(nameWords) ? .name : .other
  }
}

import Lessons
import Runs
import Testing
import TextFormats

@Suite("Homework") struct HomeworkTests {
  private static let lesson = """
    # Week 1
    teaches x
    cluster nodes=3 classic
    page One
    | Elect S3.
    goal leader 3
    Solution:
    campaign 3 # secret
    repeat 2
    settle
    end
    END
    page Two
    campaign 1
    settle
    | Commit ‘x’.
    goal committed any x
    """

  private let playback: LessonPlayback
  private let tokens: [String: String]

  init() throws {
    playback = try LessonPlayback(Lesson.parse(Self.lesson, file: "l", rules: .current), file: "l")
    let settings = playback.lesson.settings
    let moves = ["$1": "campaign 3,settle", "$2": "campaign 1,settle,propose 1 x,settle", "$W": "campaign 2,settle"]
    tokens = try moves.mapValues { lines in
      var run = Run(settings: settings)
      for line in lines.split(separator: ",") { try run.perform(line: String(line)) }
      return try ShareToken(run).text
    }
  }

  /// `$1` and `$2` stand for the tokens that solve the tasks, and `$W` for a wrong attempt at the first.
  private func grade(_ text: String, file: String = "f") throws -> Gradebook {
    let filled = tokens.reduce(text) { $0.replacing(text: $1.key, with: $1.value) }
    var book = try #require(Gradebook(tasks: playback.gradedTasks))
    for handIn in HandInFile(name: file, bytes: Array(filled.utf8)).handIns { book.add(handIn) }
    return book
  }

  private func marks(_ text: String, file: String = "f") throws -> [String] {
    try grade(text, file: file).rows.map { row in
      ([row.handIn.name] + row.marks.map { $0?.grade.result.rawValue ?? "-" }).joined(separator: " ")
    }
  }

  @Test(arguments: [
    "$1\n$2", "$2 $1", "$1$2", "$1,$2", "Task 1, $1\nTask 2, $2", "Hi,\n\nfirst, $1\nand then, $2\nThanks, Ada", "$W\n$1\n$2",
    "task;token\nTask one;$1\nTask two;$2", "> https://example.org/f.html#$1.\n> fastraft $2, made with fastraft 0.4",
    #"["$1", "$2"]"#, #"{"Task 1": "$1", "Task 2": "$2"}"#, #"{"tokens": ["$1", "$2"]}"#,
    #"[{"task": "One", "token": "$1"}, {"task": "Two", "token": "$2"}]"#,
    String(repeating: "fastraft1.AAAA\n", count: 20) + "$1\n$2",
  ])
  func everyTokenOfAStudentCounts(text: String) throws { #expect(try marks(text) == ["f solved solved"]) }

  @Test(arguments: [",", ";", "\t", " | "], ["f", "f.csv"])
  func aTableHasOneResultPerRow(separator: String, file: String) throws {
    let table = """
      Student answers~~~

      Time~Your name~Task 1 (starts with fastraft1.)~Task 2
      9:00~Dee~~
      9:01~"Lovelace, ""Ada\"""~$1~$2
      9:02~"Ben~$W~"see
      $2"
      ~~~
      9:03~~$1~fastraft1.AQMA
      """
    let expected = ["Dee unusable unusable", "Lovelace, \"Ada\" solved solved", "\"Ben goal-missed solved", "\(file):9 solved unusable"]
    #expect(try marks(table.replacing(text: "~", with: separator), file: file) == expected)
  }

  @Test(arguments: [
    "Ada L,$1\nBen K,$2", "$1\tAda L\r$2\tBen K", "Surname,First name,Response 1\nL,Ada,$1\nK,Ben,$2",
    "```csv\nname,token\nAda L,$1\nBen K,$2\n```",
    "name  token\nAda L $1\nBen K $2", "Name: Ada L\n$1\n\nName: Ben K\n$2",
    "Name: Ada L\n$1\n\nName - Ben K\n$2", "name=Ada L\n$1\nName : Ben K\n$2", "Name – Ada L\n$1\nName：Ben K\n$2",
    "Name;Vorname;Antwort\nL;Ada;$1\nK;Ben;$2", "Course name,Student ID,StudentName,Answer\nCS,1,Ada L,$1\nCS,2,Ben K,$2",
    "| name | token |\n|---|---|\n| Ada L | $1 |\n| Ben K | $2 |", "Last name,First name,Task name,Token\nL,Ada,One,$1\nK,Ben,Two,$2",
  ])
  func namesAreFound(table: String) throws { #expect(try marks(table) == ["Ada L solved -", "Ben K - solved"]) }

  private static let classLists: [(String, String)] = [
    ("Name of your TA,Your name,Task 1,Task 2\nDr Reed,Ada L,$1,$2\nDr Reed,Ben K,$1,", #"the column "Your name""#),
    (
      "Your partner's name,Your name (not your partner's),Token\nBen K,Ada L,$1 $2\nAda L,Ben K,$1",
      #"the column "Your name (not your partner's)""#
    ),
    ("Teacher,Dr Reed,\nName,Name (of your TA),Token\nAda L,Jo,$1 $2\nBen K,Al,$1", #"the column "Name""#),
    ("Name of your pet,Name,Token\nRex,Ada L,$1 $2\nTom,Ben K,$1", #"the column "Name""#),
    ("Tutor first name,First name,Last name,Token\nJo,Ada,L,$1 $2\nAl,Ben,K,$1", #"the columns "First name" and "Last name""#),
    ("TA,,Student,\nName,Room,Name,Token\nDr Reed,1,Ada L,$1 $2\nDr Roe,2,Ben K,$1", #"the column "Name""#),
    ("Task,Student,Token\nTask 1,Ada L,$1 $2\nTask 1,Ben K,$1", #"the column "Student""#),
    (
      "StartDate,RecipientLastName,RecipientFirstName,Q1,Q2\nStart Date,Recipient Last Name,Recipient First Name,Your name,Paste it\n"
        + #""{""ImportId"":""startDate""}",,,"{""ImportId"":""QID1""}","# + "\n9:00,,,Ada L,$1 $2\n9:01,,,Ben K,$1",
      #"the column "Your name""#
    ),
    ("Task,Ada L,Ben K\nTask 1,$1,$1\nTask 2,$2,", "the headings on line 1, as each student has a column"),
    ("Ada L,Ben K,Task\n$1,$1,One\n$2,,Two", "the headings on line 1, as each student has a column"),
    (",Ada L,Ben K\nEx A,$1,$1\nEx B,$2,", "the headings on line 1, as each student has a column"),
    (",Ada L,Ben K\nQ1,$1,$1\nQ2,$2,", "the headings on line 1, as each student has a column"),
    ("┌─┬─┐\n│ TA │ Name │ Token │\n├─┼─┤\n│ Jo │ Ada L │ $1 $2 │\n│ Jo │ Ben K │ $1 │\n└─┴─┘", #"the column "Name""#),
    ("TA       Name   Token\nDr Reed  Ada L  $1 $2\n         Ben K  $1", #"the column "Name""#),
    (#"[{"tokens": ["$1", "$2"], "ta": {"name": "Jo"}, "name": "Ada L"}, {"tokens": ["$1"], "name": "Ben K"}]"#, #"the column "name""#),
    (
      #"{"name": "Week 1", "submissions": [{"user": {"name": "Ada L"}, "answers": [{"name": "One", "token": "$1"}, {"token": "$2"}]},"#
        + #"{"user": {"name": "Ben K"}, "answers": [{"name": "One", "token": "$1"}]}]}"#, #"the column "user.name""#
    ),
    (#"{"students": {"Ada L": ["$1", "$2"], "Ben K": ["$1"]}}"#, "the keys of the object on line 1"),
    (#"{"Task 1": {"Ada L": "$1", "Ben K": "$1"}, "Task 2": {"Ada L": "$2"}}"#, "the headings on line 1, as each student has a column"),
    (#"[["name", "token"], ["Ada L", "$1 $2"], ["Ben K", "$1"]]"#, #"the column "name""#),
    (#"{"names": ["Ada L", "Ben K"], "tokens": ["$1 $2", "$1"]}"#, #"the column "names""#),
    (#"{"name": {"0": "Ada L", "1": "Ben K"}, "q1": {"0": "$1", "1": "$1"}, "q2": {"0": "$2", "1": null}}"#, #"the column "name""#),
    ("Name,Ada L,Ben K\nEmail,a@example.org,b@example.org\nAnswer,$1 $2,$1", "the headings on line 1, as each student has a column"),
    ("Student,Ada L,Ben K\nFirst token,$1,$1\nSecond token,$2,", "the headings on line 1, as each student has a column"),
    ("Email,Your TA,,Token\n,First name,Last name,Open-Ended Response\nAda L,Jo,Reed,$1 $2\nBen K,Al,Roe,$1", #"the column "Email""#),
    (
      #"[{"user": {"id": 1, "name": "Ada L"}, "body": "$1 $2"}, {"user": {"id": 2, "name": "Ben K"}, "body": "$1"}]"#,
      #"the column "user.name""#
    ),
    ("Your TA,,You,\nName,Room,Name,Token\nDr Reed,1,Ada L,$1 $2\nDr Roe,2,Ben K,$1", #"the column "Name""#),
  ]

  @Test(arguments: classLists) func eachStudentGetsTheirOwnWork(list: String, source: String) throws {
    let book = try grade(list)
    #expect(try marks(list) == ["Ada L solved solved", "Ben K solved -"])
    #expect(book.nameSources == ["f: the names are from \(source)"])
    #expect(book.rows.flatMap(\.warnings) == [])
  }

  private static let doubtfulLists: [(String, String)] = [
    ("Name,Name,Token\nJo,Ada,$1\nAl,Ben,$2", #"the names are from the column "Name" (column 1), not "Name" (column 2)"#),
    ("Name,TA,Token\nQuill, Ada,Jo,$1\nQuill, Ben,Jo,$2", "more cells than the header"),
    ("Name,Response 1,Right answer 1\nAda,$1,$1\nBen,-,$1", #"the work in the column "Right answer 1" counts"#),
    ("Name,Question 1,Answer 1\nAda,Start from $W,$1", #"the work in the column "Question 1" counts"#),
    ("Student,Task,Token\nAda,1,$1\n,2,$2", "the row has no name"),
    (#"{"Monday": {"ada": "$1", "ben": "$2"}, "Friday": {"cy": "$1"}}"#, #""ada" and "ben" are graded as this student's tasks"#),
    ("Name of your coach,Token\nJo,$1\nAl,$2", "may not be the students'"),
    ("Name of your TA,Token\nJo,$1\nAl,$2", "no column names the students"),
    ("Name,Email,Token\nJo,ada@example.org,$1\nJo,ben@example.org,$2", "may be several people"),
    ("Room,Name,Token\nHall 1, left,Ada,$1\nHall 2,Ben,$2", "more cells than the header"),
    ("Name,Token\nAda,\"Name: Ben\n$1\"", #"signed "Ben""#),
    ("Name,Ada,Ben\nOne,$1,$1\nTwo,$2,", "is the title of a task"),
    ("Name,Ada,Ben\nElect,$1,$1\nCommit,$2,", "if they come from several students"),
    ("Ada Quill,Ben Marsh\n$1,$2", "no column names the students"),
    ("Name,Token,Partner,Partner's token\nAda,$1,Ben,$2", "counts for this student"),
    ("Name,Token\nAda,$1\nTA,Name,Token\nJo,Ben,$2", "looks like another header"),
    (#"{"names": ["Ada", "Ben"], "tokens": ["$1", "$2", "$W"]}"#, "it has several names"),
    ("- token: $1\n  name: Ada\n- token: $2\n  name: Ben", "a token comes before the first name"),
    ("<table><tr><td>Ada</td><td>$1</td></tr><tr><td>Ben</td><td>$2</td></tr>", "HTML is graded as one student"),
  ]

  @Test(arguments: doubtfulLists) func aDoubtfulNameGetsAWarning(list: String, warning: String) throws {
    let warnings = try grade(list, file: "f.csv").rows.flatMap(\.warnings)
    #expect(warnings.contains { $0.contains(text: warning) }, "\(warnings)")
  }

  @Test func workIsNotCreditedToAStudentWhoHandedInNothing() throws {
    #expect(try marks("Name: Ada\n\nName: Ben\n$1") == ["Ada unusable unusable", "Ben solved -"])
    #expect(try marks("Name: Ada\n$1\nName:\n$2\nName: Cy\n$1") == ["Ada solved -", "f:3 - solved", "Cy solved -"])
    #expect(try marks(#"{"Ada": [], "Ben": ["$1"]}"#) == ["Ada unusable unusable", "Ben solved -"])
    #expect(try marks("Task,Ada,Ben\nTask 1,,$1") == ["Ada unusable unusable", "Ben solved -"])
  }

  @Test func aStudentIsNotMistakenForAHeadingOrATask() throws {
    #expect(try marks("Student 1,\nStudent 2,$1", file: "f.csv") == ["Student 1 unusable unusable", "Student 2 solved -"])
    #expect(try marks("What is your name?,Please paste your token here\nAnna Link,$1") == ["Anna Link solved -"])
  }

  @Test func anIDIsNotMistakenForATask() throws {
    #expect(try marks("Student ID,Token\nq1234,$1\nhw5678,$2") == ["q1234 solved -", "hw5678 - solved"])
  }

  @Test func aClassThatIsNotATableGetsAWarning() throws {
    #expect(try grade("## Ada Quill\n$1\n\n## Ben Marsh\n$2").rows[0].warnings.count == 1)
    #expect(try grade("From: ada@example.org\n\n$1\n\nFrom: ben@example.org\n\n$2").rows[0].warnings.count == 1)
    #expect(try grade("9:01 From Ada Quill to Everyone:\n\t$1\n9:02 From Ben Marsh to Everyone:\n\t$2").rows[0].warnings.count == 1)
    #expect(try grade("From: Ada Quill <ada@example.org>\nSubject: Homework\n\n$1\n$2").rows[0].warnings == [])
    #expect(try grade("Ada wrote $1 and Ben wrote $W").rows[0].warnings.count == 1)
    #expect(try grade("Ada: $1\nBen: $2").rows[0].warnings.count == 1)
    #expect(try grade("Ada Quill\n$1\n\nBen Marsh\n$2").rows[0].warnings.count == 1)
    #expect(try grade("$1 and $2").rows[0].warnings == [])
  }

  @Test(arguments: ["\n", "\r\n"]) func aMailboxIsRefused(newline: String) throws {
    func message(from sender: String, _ body: String) -> String {
      ["From - Thu Oct  1 15:04:05 2026", "Subject: Homework", "From: \(sender)", "", body, "", ""].joined(separator: newline)
    }
    let mailbox = message(from: "ada@example.org", "$1") + message(from: "ben@example.org", "$2")
    #expect(try marks(mailbox) == ["f unusable unusable"])
    let text = try grade(mailbox).rows[0].overall.grade.text
    #expect(text.contains(text: "line 7: another message starts here, so this is a mailbox"))
    let reply = ["$1 $2", "From what I see, both work.", "", "From: Dr Reed"].joined(separator: newline)
    #expect(try marks(message(from: "ada@example.org", reply)) == ["f solved solved"])
  }

  @Test(arguments: ["\n", "\r\n"], ["Content-Transfer-Encoding: base64", "content-transfer-encoding:\tBASE64"])
  func anEncodedMailIsRefused(newline: String, header: String) throws {
    let mail = ["From: ada@example.org", header, "", "RGVhciBEciBSZWVkLAo="].joined(separator: newline)
    #expect(try marks(mail) == ["f unusable unusable"])
    let text = try grade(mail).rows[0].overall.grade.text
    #expect(text.contains(text: "line 2: this is a mail encoded in Base64; open it in a mail program"))
    #expect(HandInFile(name: "f", bytes: Array(mail.utf8)).isRecognizable)

    let withAttachment = ["From: ada@example.org", "", "$1 $2", "", "--part", header, "", "QWRhCg=="].joined(separator: newline)
    #expect(try marks(withAttachment) == ["f solved solved"])
    #expect(try grade(withAttachment).rows[0].warnings.contains { $0.contains(text: "line 6: a part of this mail is encoded") })
  }

  @Test(arguments: ["$1", "$2", "$W"]) func aSingleTokenKeepsItsGrade(key: String) throws {
    let run = try ShareToken.open(try #require(tokens[key])).run
    let rows = try grade("Hi, my name is Ada\nhere it is, \(key)\nBye, Ada").rows
    #expect(rows.map(\.overall.grade) == [playback.grade(run, pages: [1, 2])])
  }

  @Test func aSavedHandInNamesItsStudentAndShowsDamage() throws {
    var solved = SolvedTasks()
    solved.setStudent(" ../Zoë,\tB\n")
    solved.add(token: try #require(tokens["$W"]), lesson: "Practice", task: "Elect S2")
    solved.add(token: try #require(tokens["$2"]), lesson: "Week 1", task: "Two")
    #expect(SolvedTasks(storedText: "tour 1/2\n" + solved.storedText) == solved)
    #expect(solved.handInFileName == "hand-in-Zoë-B.txt")
    #expect(try marks(solved.handInText + solved.handInText) == ["../Zoë, B - solved", "../Zoë, B - solved"])
    #expect(try marks("Time,Answer\n9:00,\"\(solved.handInText)\"") == ["../Zoë, B - solved"])
    let cut = solved.handInText.split(separator: "\n").dropLast().joined(separator: "\n")
    #expect(try marks(cut) == ["../Zoë, B unusable unusable"])
    let found = playback.gradedTasks.map { solved.token(solving: $0.exercise, lesson: "Week 1", task: "Two") }
    #expect(found == [nil, tokens["$2"]])
  }

  @Test func identicalHandInsAreMarked() throws {
    let book = try grade("Name,Token\nAda,$1 $2\nBen,$1\nCy,$2 $1\nDee,\nEve,")
    #expect(book.rows.indices.map { book.identicalNames(to: $0) } == ["Cy", "", "Ada", "", ""])
  }

  @Test(arguments: [("=1+1", "'=1+1"), ("@a", "'@a"), ("007", "'007"), ("1/2", "'1/2"), ("42", "42"), ("a;=b\"", "\"a;'=b\"\"\"")])
  func aNameStaysTextInASpreadsheet(name: String, cell: String) throws {
    #expect(try grade("Name: \(name)\n$1").csv.contains(text: "\n\(cell),solved,no-attempt,1,"))
  }

  @Test func theStudentsCopyLacksOnlyTheSolution() throws {
    var lines = Self.lesson.split(separator: "\n")
    lines.removeSubrange(6...11)
    #expect(try Lesson.removingSolutions(from: Self.lesson, file: "l") == lines.joined(separator: "\n"))
  }
}

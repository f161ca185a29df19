import Lessons
import Presentation
import Runs
import TextFormats

extension PageLink {
  /// The option that opens the link's page or slide, if it names one.
  var pageOption: [String] {
    if case .scenario(let path) = self, let slide: Int = Self.scenarioAndSlide(in: path).slide { return ["--page=\(slide)"] }
    guard case .lesson(let path) = self, let page: String = Course().lessonAndPage(in: path).page else { return [] }
    return ["--page=\(page)"]
  }

  /// Returns the argument that opens the same thing as this link: a share token, or the name of a built-in lesson or scenario.
  func argument() throws -> String {
    switch self {
    case .token(let text): return Self.tokenAndRace(in: text).token
    case .lesson(let name), .scenario(let name):
      let names: [String] = BuiltInScenario.all.map(\.name) + BuiltInLesson.course.map(\.name)
      if let match: String = Keyword.match(Self.scenarioAndSlide(in: name).name, in: names) { return match }
      if let match: String = Keyword.match(Course().lessonAndPage(in: name).name, in: names) { return match }
      let hint: String = Keyword.hint(for: name, in: names, otherwise: "if it is part of a course, open its file instead")
      throw Failure.unusable("the link opens \(SourceText.excerpt(name)), which is not a built-in lesson or scenario; \(hint)")
    }
  }
}

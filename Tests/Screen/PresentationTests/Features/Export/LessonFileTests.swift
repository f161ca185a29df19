import Exports
import Foundation
import Lessons
import Presentation
import Runs
import TestSupport
import Testing

@Suite struct LessonFileTests {
  private func page(of text: String) throws -> String {
    WebPageExport.text(of: try LessonPlayback(Lesson.parse(text, file: "long", rules: .current), file: "long"))
  }

  private func byteCount(pageCount: Int) throws -> Int {
    let pages = (0..<pageCount).map { "page Value\npropose 2 v\($0)\nsettle\n| {S1|leader} leads.\n" }
    return try page(of: "# Long\nteaches patience\npage Start\ncampaign 1\nsettle\n| {S1|leader} leads.\n" + pages.joined()).utf8.count
  }

  @Test(.fullRunOnly) func theFileGrowsInProportionToThePages() throws {
    let none = try byteCount(pageCount: 0)
    let few = try byteCount(pageCount: 3)
    let many = try byteCount(pageCount: 30)
    #expect(many < 10 * few)
    #expect(many - none < 13 * (few - none))
  }

  @Test func theTextIsThereWithoutAScript() throws {
    let html = try page(
      of:
        "# Mine\nteaches reading\npage A <b> title\ncampaign 1\n| Less < more.\n? Who wins?\n- nobody\n+ the candidate\nsettle\n| It won.\n"
    )
    let plain = try #require(html.components(separatedBy: "id=\"without-script\">").last?.components(separatedBy: "</div>").first)
    for part in ["need JavaScript", "A &lt;b&gt; title", "Less &lt; more.", "Who wins?", "nobody", "The answer: the candidate.", "It won."]
    {
      #expect(plain.contains(part))
    }
  }
}

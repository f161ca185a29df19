import ClusterView
import Testing

@Suite struct HeadlinePartsTests {
  @Test func punctuationInAValueDoesNotDivideTheNews() {
    var headline = News([NewsItem(.loss, event: 1, .fault, "‘a: b’ is lost", cause: "it gave way to ‘c. d’")]).headline
    #expect(headline.lead == "‘a: b’ is lost: it gave way to ‘c. d’.")
    headline.shortenLead()
    #expect(headline.lead == "‘a: b’ is lost.")
    #expect(headline.explanations == ["It gave way to ‘c. d’."])
  }

  @Test func anotherProgramsTextIsKeptWhole() {
    let headline = Headline(.fault, "The test failed:", "No leader after 1.5 s. Gave up")
    #expect(headline.explanations == ["No leader after 1.5 s. Gave up"])
    #expect(headline.needsExplanation)
  }
}

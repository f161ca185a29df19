import TestSupport
import Testing

@Suite("A link keeps a race") struct RaceLinkTests {
  private func results(of page: PageDriver) -> [String] {
    let rows = page.objects("rows", of: "results")
    return [page.lead] + rows.flatMap { row in ["label", "place", "time", "outcome", "note"].compactMap { row[$0] as? String } }
  }

  @Test(arguments: Sample.take(2, of: ["F", "Fp}", "PFL", "Fp}KL", "FpLPLnnd", "FpLD", "FpLg", "Fw{r"]))
  func itOpensWithTheSameResults(keys: String) throws {
    let page = try PageDriver(link: "")
    try page.type(keys)
    try page.waitForRest()
    let link = try page.link()
    let pasted = try PageDriver(link: "")
    try pasted.send("paste", link)
    for other in [try PageDriver(link: link), pasted] {
      try other.waitForRest()
      #expect(other.labels == page.labels)
      #expect(results(of: other) == results(of: page), "\(link)")
    }
  }

  @Test(arguments: ["loss=2000", "far=9", "chart=x", "steps=-1", "then=0,0,play%20999", "then=0,99999999999999,heal", "="])
  func aDamagedRaceLeavesTheRun(part: String) throws {
    let page = try PageDriver(link: "")
    try page.send("paste", try page.link() + "/race/" + part)
    #expect(page.problems.first?.hasPrefix("the link's race is damaged") == true)
    #expect(page.labels.contains("Compare with classic"))
  }

  @Test func aCommandInARaceLeavesTheRunInTheLink() throws {
    let page = try PageDriver(link: "")
    let before = try page.link()
    try page.press("F")
    try page.send("command", "isolate 2")
    let link = try page.link()
    #expect(link.hasPrefix(before + "/race/") && link.contains("isolate"), "\(link)")
  }

  @Test func aProposalInARacePlaysOn() throws {
    let page = try PageDriver(link: "")
    try page.press("F")
    try page.tap("Propose")
    try page.waitForRest()
    #expect(results(of: page).contains("FAST"))
  }
}

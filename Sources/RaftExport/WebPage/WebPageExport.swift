import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

/// A run as one web page that needs nothing else: no network, no server, no other file.
///
/// Whoever opens it goes through the events as on the screen, and sees the nodes' logs, the messages between them and the words for each event.
public enum WebPageExport {
  /// The page.
  ///
  /// - Parameters:
  ///   - run: The run; the page opens at its cursor. At the start nothing can be seen: there it opens at the first event with a leader.
  ///   - title: What stands above it; nil stands for the cluster's settings.
  ///
  /// Complexity: each event costs what a whole view of the cluster costs.
  public static func text(of run: Run, title: String? = nil) -> String {
    page(PackageResources.run_page_html, title: title ?? run.settings.line, data: WebPageData.text(of: run))
  }

  /// A lesson as such a page, with its texts and questions beside the run that answers them.
  public static func text(of lesson: LessonPlayback) -> String {
    page(PackageResources.run_page_html, title: lesson.lesson.title, data: WebPageData.text(of: lesson.run, stops: lesson.stops))
  }

  /// A page with its look, its title and what it has to know.
  static func page(_ page: [UInt8], title: String, data: String) -> String {
    let look = String(decoding: PackageResources.page_look_css, as: UTF8.self)
    return TextTemplate.fill(page, with: ["look": look, "title": MarkupText.escaped(title), "run": JSONText.embeddedInScript(data)])
  }
}

import RaftExport
import RaftLessons
import RaftSession

// Released code finds these types in this module.
public typealias Course = RaftLessons.Course
public typealias LessonProgress = RaftLessons.LessonProgress
public typealias RacePageExport = RaftExport.RacePageExport
public typealias Start = RaftSession.Start

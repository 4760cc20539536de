import JSONDocuments
import Testing
import OperatorCommands

/// What `tandemctl conversation explain` says.
@Suite struct ConversationStoryTests {
    private func json(_ text: String) throws -> JSONValue { try JSONValue(json: Array(text.utf8)) }

    private static let offers = """
        {"items": [{"segment": "s1", "queue": "billing", "agent": "ann", "role": "owner", "outcome": "unanswered",
          "offeredAt": "2026-01-05T08:00:41.000Z", "waitingSince": "2026-01-05T08:00:00.000Z", "priority": 1, "rank": 101,
          "nextRank": 88.25, "position": 2, "waiting": 9, "stage": "queue", "ring": 2, "groups": ["help"],
          "ringSince": "2026-01-05T08:00:25.000Z", "droppedSkills": ["french"],
          "skills": [{"skill": "english", "minimumProficiency": 2}], "evaluation": "bestAvailableSkills",
          "soughtFor": "interaction", "queueVersion": 7,
          "candidates": [{"agent": "ann", "idleSince": "2026-01-05T07:58:36.000Z", "proficiency": 4.5},
            {"agent": "ben", "idleSince": "2026-01-05T08:00:21.000Z", "proficiency": 3}],
          "agents": {"total": 12, "onQueue": 9, "free": 4, "lacking": {"english": 2, "german": 0},
            "excluded": 1, "inLaterRings": 0}},
         {"segment": "s2", "queue": "billing", "agent": "ben", "role": "owner", "outcome": "connected",
          "offeredAt": "2026-01-05T08:01:10.000Z", "waitingSince": "2026-01-05T08:00:00.000Z", "rank": 130,
          "position": 1, "waiting": 3, "firstSince": "2026-01-05T08:00:56.000Z", "stage": "queue", "ring": 1,
          "ringSince": "2026-01-05T08:00:00.000Z", "soughtFor": "agent",
          "beaten": [{"queue": "help", "rank": 12, "ordering": "priorityAndAge", "queueOrder": 0},
            {"queue": "mail", "rank": 9, "ordering": "priority", "queueOrder": 2}],
          "agents": {"total": 12, "onQueue": 9, "free": 1, "lacking": {}, "excluded": 0, "inLaterRings": 3}}]}
        """

    @Test func `an offer is told with its place, its rules and its candidates`() throws {
        let conversation = try json(#"{"id": "c1", "mediaType": "voice", "owner": null, "endReason": "abandoned"}"#)
        let now = try json(#"{"state": "ended", "queue": "billing"}"#)
        let story = ConversationStory(conversation, try json(Self.offers), now)
        #expect(
            story.lines == [
                "c1, voice: ended (abandoned)", "", "08:00:41  offered to ann after 41 s: not answered",
                "  It stood at place 2 of 9 in billing, rank 101 (next: 88.3); the one before it could not go to ann.",
                "  Ring 2 opened at 25 s; opened to help; dropped french; asked for english from 2.",
                "  First of ann (level 4.5, 2 min 5 s idle), ben (level 3, 20 s idle); 12 agents, 9 on queue, 5 busy, "
                    + "1 excluded, 2 without english.",
                "", "08:01:10  offered to ben after 1 min 10 s: accepted",
                "  It stood at place 1 of 3 in billing from 56 s, rank 130.",
                "  It went before the best of help (rank 12), mail (priority 9, queue order 2).", "  Ring 1 was open.",
                "  The agent had got free, and this was the first that it could take; 12 agents, 9 on queue, 8 busy, "
                    + "3 in later rings.",
            ])
    }

    @Test func `a wait is told with its obstacles and the next change`() throws {
        let conversation = try json(#"{"id": "c1", "mediaType": "chat"}"#)
        let now = try json(
            """
            {"state": "waiting", "queue": "billing", "asOf": "2026-01-05T09:10:00.000Z",
             "waitingSince": "2026-01-05T08:00:00.000Z", "firstSince": "2026-01-05T08:00:12.000Z",
             "position": 1, "waiting": 4, "stage": "queue", "groups": [],
             "skills": [{"skill": "billing"}], "agents": {"busy": 3, "unskilled": 2}, "lacking": {"billing": 2},
             "nextChangeAt": "2026-01-05T09:10:09.000Z", "nextChange": ["ringOpens", "asksLess"]}
            """)
        let story = ConversationStory(conversation, try json(#"{"items": []}"#), now)
        #expect(
            story.lines == [
                "c1, chat: waiting in the queue billing", "", "It was offered to nobody yet.", "",
                "Waiting for 1 h 10 min, at place 1 of 4 from 12 s.", "  Asked for billing.",
                "  Agents: 3 busy, 2 without the skills (2 without billing).",
                "  At 09:10:09 the next ring opens, less is asked.",
            ])
    }
}

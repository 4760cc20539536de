"""The size of a run."""

from figures import setting, settings

SIZES = sorted(set(settings("AGENTS", [500, 5_000])))
QUEUES = setting("QUEUES", 200)
MEMBERSHIPS = min(10, QUEUES)
NODES = setting("NODES", 3)
# The length of the recording of idle pages. The desktop's slowest poll comes once in this time.
SECONDS = setting("SECONDS", 120)
# The phases idle and chat. Each agent's stream and token are renewed about once in 300 s.
CYCLE_SECONDS = setting("CYCLE_SECONDS", 300)
CHATS = setting("CHATS", CYCLE_SECONDS)
MAILS = setting("MAILS", 30)
SUPERVISORS = setting("SUPERVISORS", 10)
# The agents who sign in at the same time, and the customers of saturated routing.
AT_ONCE = setting("AT_ONCE", 200)

# The pause after each step of a conversation.
PAUSE_SECONDS = 1
# The time that background work gets to finish before it is counted.
SETTLE_SECONDS = 3

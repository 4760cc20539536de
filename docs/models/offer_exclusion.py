"""Exclusions in the model of the offer protocol; offer-model.py mixes this class into its Model.

With the event 'exclude', an agent is not offered a conversation for a while after it declined it, failed to be joined to it ('failed'),
or transferred it. A timer of the queue ends that, at any moment while the ticket waits. Agents know nothing of it: their bids may be older.
The running exclusions, pairs (conversation, agent), stand last in the state's fifth part. They go along to the conversation's next ticket;
how `withdrawn` and `enqueue` carry them is not modelled.
I13: no ticket is held for, rings at or is connected to an agent whom it excludes.
I5 has two readings. Without 'expire' the timer may never run, and those behind an excluded ticket must be served all the same.
With 'expire' the timer is a truthful trigger, and the excluded ticket itself must be served.
"""
from offer_recovery import C, W


class Exclusion:
    def exclusions(s, st): return st[4][-1] if s.excl else ()

    def barred(s, st, a):                                  # the conversations that are not offered to a
        return [c for (c, x) in s.exclusions(st) if x == a] if s.excl else ()

    def excluding(s, st, c, a):                            # the exclusions with this one; None where the run has none
        return tuple(sorted({*s.exclusions(st), (c, a)})) if s.excl else None

    def without(s, st, c):                                 # the exclusions when c has ended
        return tuple(x for x in s.exclusions(st) if x[0] != c) if s.excl else None

    def best_for(s, st, q, a):
        """The highest-ranked waiting ticket of q that a may take, or -1: what is pushed, bid and granted."""
        row, barred = st[1][q], s.barred(st, a)
        if s.v['bug_blocks'] and s.best(row) in barred: return -1
        return s.best(row, barred)

    # ---------------------------------------------------------------- steps
    def exclusion_steps(s, st, emit):
        convs, qs, ags, ch, sf = st
        for (c, a) in s.exclusions(st):
            for q in range(s.Q):
                if qs[q][c] and qs[q][c][1] == W:
                    emit(f'q{q} ends the exclusion of a{a} from c{c}', int('expire' in s.ev and q != s.downq), ex=tuple(x for x in s.exclusions(st) if x != (c, a)))
        for c, (ph, n, pend, want, own) in enumerate(convs) if 'failed' in s.ev else ():
            if ph == 1 and own >= 0 and not pend:
                emit(f'c{c} could not be joined to a{own}: failed({n})', 0, cv=(c, (1, n, 0, 0, -1)), sends=[(s.cq(c, s.queue_of(c, n)), ('failed', n, own))])

    def failed(s, st, q, c, m, i, emit):
        _, n, a = m
        e = st[1][q][c]
        lab = f'q{q} gets failed(c{c}.{n})'
        if e and e[:3] == (n, C, a):
            emit(lab, 1, q=[(q, c, (n, W, -1, e[3], 0))], pop=i, sends=[(s.qa(q, a), ('free', c, n, e[3], 'off'))], ex=s.excluding(st, c, a))
        else: emit(lab + ' (stale, ignored)', 1, pop=i)

    # ---------------------------------------------------------------- properties
    def offered_though_excluded(s, st):
        for (c, a) in s.exclusions(st):
            for q, row in enumerate(st[1]):
                if row[c] and row[c][2] == a: return f'I13: q{q} gives c{c}.{row[c][0]} to a{a}, who is excluded'
        return None

    def owed(s, st, q, a):
        """Whether I5 forbids that a stays free beside the line of q."""
        return s.best(st[1][q], () if 'expire' in s.ev else s.barred(st, a)) >= 0

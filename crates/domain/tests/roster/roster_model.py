"""Who belongs to a private topic: the reference model of the rules (docs/reference/private-topics.md).

A statement is signed by one key, and names as parents the statements on which it builds. "s knows t" means that
t is reached from s by parents. The state is a function of a set of statements. No order of arrival and no clock
plays a part. Five layers are decided from the top down, and none asks a lower one:

    layer    key that signs      statements, and what they name
    owner    the owner key       admin (a member key), remove (a member key)
    admins   member key, named   invite (an invite key), withdraw (an invite's number; None: all that it knows),
                                 remove (a member key)
    members  member key          join (an invite key, the first device)
    devices  member key          device (a device), putout (a device)
    epochs   device key          epoch

Names, persons, endpoints, times and limits are left out, because no rule asks for them.
"""

OWNER = "owner"


class Statement:
    def __init__(self, number, past, depth, by, op, what):
        self.number, self.past, self.depth, self.by, self.op, self.what = number, past, depth, by, op, what

    def knows(self, other):
        return self.past >> other.number & 1


class Log:
    """All statements of a history. A set of them is an integer with one bit for each."""

    def __init__(self):
        self.all = []

    def add(self, known, by, op, what=None):
        """Adds a statement whose author knows the set `known`, and returns the set of it alone."""
        depth = 1 + max((s.depth for s in self.of(known)), default=-1)
        self.all.append(Statement(len(self.all), known, depth, by, op, what))
        return 1 << len(self.all) - 1

    def of(self, some):
        return [s for s in self.all if some >> s.number & 1]


class State:
    """What a set of statements says."""

    def __init__(self, statements):
        ops = {op: [] for op in "admin remove invite withdraw join device putout epoch".split()}
        for s in statements:
            ops[s.op].append(s)

        # 1. The owner names admins and removes anybody. Its word always counts.
        namings = [s for s in ops["admin"] if s.by == OWNER]
        removals = [s for s in ops["remove"] if s.by == OWNER]
        named = {s.what for s in namings}

        # 2. What an admin says counts if it knows the naming, and every removal of that admin by the owner knows it.
        def counts(s):
            return (any(a.what == s.by and s.knows(a) for a in namings)
                    and all(r.knows(s) for r in removals if r.what == s.by))
        invites = [s for s in ops["invite"] if counts(s)]
        withdrawals = [s for s in ops["withdraw"] if counts(s)]
        removed = removals + [s for s in ops["remove"] if s.what not in named and counts(s)]

        # 3. Who joined is in unless removed. A withdrawal shuts an invite to every Join that it does not know.
        #    Whom the owner named needs no invite, and no admin can remove them.
        def shut(join, invite):
            return [w for w in withdrawals if w.what in (None, invite.number) and w.knows(invite) and not w.knows(join)]
        gone = {s.what for s in removed}
        asked = {j: [shut(j, i) for i in invites if i.what == j.what[0]] for j in ops["join"] if j.by not in gone}
        joins = [j for j in asked if j.by in named or [] in asked[j]]
        shutting = [w for j in asked if j not in joins for way in asked[j] for w in way]
        self.members = {j.by for j in joins}
        self.admins = self.members & named

        # 4. A member key brings its devices and puts them out, for ever.
        brought = {(j.by, j.what[1]) for j in joins} | {(s.by, s.what) for s in ops["device"] if s.by in self.members}
        putouts = [s for s in ops["putout"] if s.by in self.members and (s.by, s.what) in brought]
        self.places = brought - {(s.by, s.what) for s in putouts}
        self.devices = {device for _, device in self.places}

        # 5. An epoch is good if a device that is in made it, knowing all who were taken out. The deepest comes first.
        self.takings = removed + putouts + shutting
        self.epochs = sorted((s for s in ops["epoch"] if s.by in self.devices and all(s.knows(t) for t in self.takings)),
                             key=lambda s: (-s.depth, s.number))

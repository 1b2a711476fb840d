namespace Platform.Organisation;

/// <summary>
/// Officers correct the roster: they edit people, group them, end memberships, and remove or merge wrong records. Each
/// command answers a <see cref="RosterOutcome"/>.
/// </summary>
public sealed class RosterChangeService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    RosterEntries entries,
    RosterEffects effects,
    BranchCorrections branches,
    HubCalendar calendar
) : IFeature
{
    public const int MaxPeople = 200;

    public Task<CommandOutcome> Edit(Actor actor, string member, EditMember request) =>
        commands.RunFor(actor.Member, request.RequestId, $"edit {member}", async now =>
        {
            if (await entries.KeptBy(actor, member) is not [var entry])
            {
                return CommonRefusals.NotFound;
            }

            var (refusal, values) = EditedValues.Get(request, entry, calendar.DateOf(now));
            var reason = Texts.Optional(() => request.Reason);
            var changes = values
                .Select(it => RosterChange.From(entry, it.Kind, it.Value, reason ?? "", actor, now))
                .Where(static it => it.Was != it.Wanted)
                .ToList();
            return refusal is not null ? refusal
                : reason is null || (reason.Length == 0 && changes.Exists(static it => it.IsStanding))
                    ? RosterChangeRefusals.Reason
                : await Make(actor, changes, [entry], now);
        });

    public Task<CommandOutcome> Group(Actor actor, AssignGroup request) =>
        ForEach(actor, request.RequestId, $"group {request.Group}", request.Members, async (people, now) =>
        {
            var group = await organisation.Node(request.Group ?? "", default);
            var branch = group?.Kind == NodeKind.Group ? NodePaths.Above(group.Path) : group?.Path;
            return
                group is null
                || people.Any(it => it.BranchPath != branch)
                || DataRights.AuthorizeRolls(actor, branch!) is not null
                ? RosterChangeRefusals.Group
                : await Make(
                    actor,
                    [
                        .. people
                            .Where(it => it.Person.Node != group.Id)
                            .Select(it => RosterChange.From(it, RosterChangeKind.Place, group.Id, "", actor, now)),
                    ],
                    people,
                    now
                );
        });

    public Task<CommandOutcome> CorrectBranch(Actor actor, string member, CorrectBranch request) =>
        commands.RunFor(actor.Member, request.RequestId, $"branch {member}", async now =>
        {
            if (await entries.KeptBy(actor, member) is not [var entry])
            {
                return CommonRefusals.NotFound;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RosterChangeRefusals.Reason;
            }

            if (
                await organisation.Node(request.Branch ?? "", default) is not { } target
                || !TreeRules.TakesMembers(target.Kind)
            )
            {
                return RosterChangeRefusals.Branch;
            }

            if (!request.IsNamesake && await branches.ShowsNamesake(actor, entry, target))
            {
                return RosterChangeRefusals.BranchNamesake;
            }

            if (!(await entries.OfficersOver(entry.Path)).Any(it => RosterChangeRules.DecidesBranch(it, entry, target)))
            {
                return RosterChangeRefusals.BranchAbove;
            }

            var change = RosterChange.From(entry, RosterChangeKind.Place, target.Id, reason, actor, now) with
            {
                Needs = RosterChangeRules.DecidesBranch(actor, entry, target)
                    ? Confirmation.Nobody
                    : Confirmation.Above,
            };
            return await Make(actor, [change], [entry], now);
        });

    public Task<CommandOutcome> End(Actor actor, EndMemberships request) =>
        ForEach(actor, request.RequestId, $"end {request.Why}", request.Members, async (people, now) =>
        {
            if (request.Why is not { } why || !Enum.IsDefined(why))
            {
                return CommonRefusals.Invalid;
            }

            if (Texts.Read(() => request.Reason, required: why == EndReason.Other) is not { } reason)
            {
                return RosterChangeRefusals.Reason;
            }

            return request.Day is not { } day || day > calendar.DateOf(now) || day < RosterWords.Earliest
                    ? RosterChangeRefusals.Day
                : people.Any(it => it.Joined > day) ? RosterChangeRefusals.BeforeJoining
                : await Make(
                    actor,
                    [
                        .. people.Select(it =>
                            RosterChange.From(it, RosterChangeKind.End, $"{why}", reason, actor, now) with
                            {
                                Day = day,
                            }
                        ),
                    ],
                    people,
                    now
                );
        });

    public Task<CommandOutcome> Remove(Actor actor, RemoveMembers request) =>
        ForEach(actor, request.RequestId, "remove", request.Members, async (people, now) =>
            Texts.Required(() => request.Reason) is not { } reason
                ? RosterChangeRefusals.Reason
                : await Make(
                    actor,
                    [.. people.Select(it => RosterChange.From(it, RosterChangeKind.Remove, "", reason, actor, now))],
                    people,
                    now
                )
        );

    public Task<CommandOutcome> Merge(Actor actor, string member, MergeMember request) =>
        commands.RunFor(actor.Member, request.RequestId, $"merge {member} {request.Into}", async now =>
        {
            if (await entries.KeptBy(actor, member, request.Into) is not { } people)
            {
                return CommonRefusals.NotFound;
            }

            return people is not [var duplicate, var kept] ? RosterChangeRefusals.Same
                : Texts.Required(() => request.Reason) is not { } reason ? RosterChangeRefusals.Reason
                : duplicate.IsInUse && !kept.IsInUse ? RosterChangeRefusals.KeepUsed
                : await Make(
                    actor,
                    [
                        RosterChange.From(duplicate, RosterChangeKind.Merge, "", reason, actor, now) with
                        {
                            Other = kept.Member,
                        },
                    ],
                    people,
                    now
                );
        });

    private Task<CommandOutcome> ForEach(
        Actor actor,
        string? request,
        string subject,
        string[]? members,
        Func<RosterEntry[], DateTimeOffset, Task<Changes>> decide
    ) =>
        commands.RunFor(actor.Member, request, $"{subject} {members?.Length} {members?.FirstOrDefault()}", async now =>
            DataRights.Rolls(actor).Count == 0 ? RightRefusals.DataRolls
            : members is not { Length: > 0 and <= MaxPeople } ? RosterChangeRefusals.People
            : await entries.KeptBy(actor, members) is { } people ? await decide(people, now)
            : CommonRefusals.NotFound
        );

    /// <summary>Those that need nobody's confirmation hold at once, and the others wait.</summary>
    private async Task<Changes> Make(Actor actor, List<RosterChange> changes, RosterEntry[] people, DateTimeOffset now)
    {
        if (changes.Count == 0)
        {
            return RosterChangeRefusals.Same;
        }

        var entryOf = people.ToDictionary(static it => it.Member);
        var waiting = await database.Query<(string, RosterChangeKind)>(
            $"select member, kind from roster_change where member in {entryOf.Keys.ToArray()} and state = 'Waiting'"
        );
        foreach (var change in changes)
        {
            var entry = entryOf[change.Member];
            var refusal = waiting.Contains((change.Member, change.Kind))
                ? RosterChangeRefusals.Waiting
                : await effects.Validate(change, entry);
            if (refusal is not null)
            {
                return refusal;
            }
        }

        var draft = new RosterDraft(actor, now);
        var done = draft.Record(
            changes.Select(it =>
                it with
                {
                    Needs = RosterChangeRules.Needs(
                        actor,
                        it,
                        entryOf[it.Member],
                        entryOf.GetValueOrDefault(it.Other ?? "")
                    ),
                }
            )
        );
        await effects.Apply(draft, done, entryOf);
        return draft.Finish();
    }
}

namespace Platform.Organisation;

/// <summary>Makes changes of the roster hold, and undoes them, in every area that follows the roster.</summary>
public sealed class RosterEffects(
    HubDatabase database,
    IOrganisationStore organisation,
    IOfficeGuard guard,
    BranchCorrections branches,
    IEnumerable<IRosterFollower> followers,
    HubCalendar calendar
) : IFeature
{
    /// <summary>What the record that is kept takes from its duplicate, where it has none of its own.</summary>
    private static readonly RosterChangeKind[] Inherited =
    [
        RosterChangeKind.Joined,
        RosterChangeKind.Confirmed,
        RosterChangeKind.Arrived,
        RosterChangeKind.Department,
        RosterChangeKind.Phone,
        RosterChangeKind.StaffNumber,
    ];

    /// <summary>Null: nothing in the data stands against the change.</summary>
    internal async Task<Refusal?> Validate(RosterChange change, RosterEntry entry)
    {
        if (change.IsBranchCorrection)
        {
            return await branches.Check(change, entry);
        }

        if (change.Kind == RosterChangeKind.Category)
        {
            foreach (var follower in followers)
            {
                if (
                    await follower.ValidateCategory(
                        entry.Member,
                        entry.Person.Category,
                        Enum.Parse<Category>(change.Wanted)
                    ) is
                    { } refusal
                )
                {
                    return refusal;
                }
            }
        }

        return await ValidateValue(change, change.Wanted, entry);
    }

    /// <param name="changes">Departures among them are of one kind, for one reason and on one day.</param>
    internal async Task Apply(RosterDraft draft, RosterChange[] changes, Dictionary<string, RosterEntry> entries)
    {
        foreach (var change in changes.Where(static it => !it.IsDeparture))
        {
            var entry = entries[change.Member];
            await (
                change.IsStanding || change.IsBranchCorrection
                    ? Follow(draft, draft.Step([change], draft.Now))
                    : Task.CompletedTask
            );
            await Set(draft, entry, change, change.Wanted);
            if (change.Kind == RosterChangeKind.Place)
            {
                draft.Changes.May(LeaveGroup(entry, draft));
            }

            if (change.IsBranchCorrection)
            {
                draft.Add(await branches.Record(draft, change));
            }
        }

        if (Array.FindAll(changes, static it => it.IsDeparture) is [_, ..] departures)
        {
            await Depart(draft, departures, entries);
        }
    }

    /// <summary>The caller has checked who may.</summary>
    /// <param name="action">For the audit; null where another entry covers it.</param>
    internal async Task Undo(RosterDraft draft, RosterChange change, RosterEntry entry, string reason, string? action)
    {
        if (await AuthorizeUndo(draft.Actor, change, entry) is { } refusal)
        {
            draft.Add(refusal);
            return;
        }

        var undone = change with { State = RosterChangeState.Undone, UndoneBy = draft.Actor.Member, Answer = reason };
        draft.Save(change, undone, action);
        if (change.IsDeparture)
        {
            await Disinherit(draft, change);
            draft.Add(DepartureRows.Return(change, entry, (await Former(change))!, draft.Actor, draft.Now));
        }
        else
        {
            await Set(draft, entry, change, change.Was);
        }

        if (change.Kind == RosterChangeKind.Place)
        {
            draft
                .Changes.May(DepartureRows.ResumePosts(change, draft.Now))
                .May(LeaveGroup(entry, draft))
                .May(StandingChange.Resume(entry.Member, draft.Now));
        }

        if (change.IsBranchCorrection)
        {
            draft.Add(await branches.Record(draft, undone));
        }

        if (change.IsDeparture || change.IsStanding || change.IsBranchCorrection)
        {
            foreach (var follower in followers)
            {
                draft.Add(await follower.Undo(change, draft.Now));
            }

            draft.Changes.May(TouchedRows.Forget(change.Id));
        }
    }

    /// <summary>Null: the data still allows the change to be undone.</summary>
    internal async Task<Refusal?> AuthorizeUndo(Actor actor, RosterChange change, RosterEntry entry)
    {
        if (!change.IsDeparture)
        {
            return entry.HasLeft || entry.ValueOf(change.Kind) != change.Wanted ? RosterChangeRefusals.Stale
                : change.Kind != RosterChangeKind.Place ? await ValidateValue(change, change.Was, entry)
                : await organisation.Node(change.Was, default) is { } was
                    ? RosterChangeRules.AuthorizeMoveBack(actor, entry, was)
                : RosterChangeRefusals.Stale;
        }

        var last = await database.First<string>(
            $"select source from organisation_change where subject = {entry.Member} and kind = 'Standing' and version = {entry.Version}"
        );
        var keptIsGone =
            change.Other is { } kept && (await organisation.Standing(kept, default))!.Node == OutsideFounded.Node;
        return last != change.Id || keptIsGone ? RosterChangeRefusals.Stale
            : await database.First<string>(DepartureRows.NumberHolder(entry.Member)) is not null
                ? RosterChangeRefusals.NumberTaken
            : await database.First<string>(DepartureRows.LaterRecord(change)) is not null
                ? RosterChangeRefusals.EnteredAgain
            : null;
    }

    private async Task<Refusal?> ValidateValue(RosterChange change, string value, RosterEntry entry) =>
        change.Kind switch
        {
            RosterChangeKind.Phone
                when await database.First<string>(
                    $"select id from member where phone = {value} and id <> {entry.Member}"
                )
                    is not null => RosterChangeRefusals.PhoneTaken,
            _ => change.IsStanding ? RosterChangeRules.ValidatePosts(change.Kind, value, entry) : null,
        };

    private async Task Depart(RosterDraft draft, RosterChange[] changes, Dictionary<string, RosterEntry> entries)
    {
        var (first, now) = (changes[0], draft.Now);
        var after = first.Day is { } day ? calendar.At(day.AddDays(1), TimeOnly.MinValue) : DateTimeOffset.UnixEpoch;
        var step = draft.Step(changes, after < now ? after : now);
        var leaving = Array.ConvertAll(step.Members, it => entries[it]);
        foreach (var secretary in leaving.Where(static it => it.Posts.Any(static post => post.Role == Role.Secretary)))
        {
            draft.Add(await guard.BeforeEnd(secretary.Member, otherCause: first.Ends(EndReason.Deceased)));
        }

        await Follow(draft, step);
        draft.Add(DepartureRows.Leave(step));
        if (first.Other is { } kept)
        {
            Inherit(draft, first, leaving[0], entries[kept]);
        }

        if (!first.Ends(EndReason.TransferredOut))
        {
            draft.Changes.AfterCommit(grains => LeaveVirtualBranches(grains, leaving));
        }
    }

    private async Task Set(RosterDraft draft, RosterEntry entry, RosterChange change, string value)
    {
        draft.Set(entry, change, value);
        if (change.Kind == RosterChangeKind.Joined)
        {
            foreach (var follower in followers)
            {
                draft.Add(await follower.Redate(entry.Member, RosterWords.ToDate(value)));
            }
        }
    }

    private async Task Follow(RosterDraft draft, RosterStep step)
    {
        foreach (var follower in followers)
        {
            draft.Add(await follower.Apply(step));
        }
    }

    // A phone or a 工号 is a way into an account, so an account in use gets them only with its holder's consent.
    private static void Inherit(RosterDraft draft, RosterChange merge, RosterEntry duplicate, RosterEntry kept)
    {
        var isOpen = merge.Needs == Confirmation.Both || (!kept.IsInUse && !kept.Posts.Any());
        var areDaysInOrder = !((kept.Joined ?? duplicate.Joined) > (kept.Confirmed ?? duplicate.Confirmed));
        var blanks = Inherited
            .Where(it => areDaysInOrder || it is not (RosterChangeKind.Joined or RosterChangeKind.Confirmed))
            .Where(it => isOpen || it is not (RosterChangeKind.Phone or RosterChangeKind.StaffNumber))
            .Where(it => it != RosterChangeKind.Arrived || kept.BranchPath == duplicate.BranchPath)
            .Where(it => kept.ValueOf(it).Length == 0 && duplicate.ValueOf(it).Length > 0)
            .Select(it =>
                RosterChange.From(kept, it, duplicate.ValueOf(it), "", draft.Actor, draft.Now) with
                {
                    Parent = merge.Id,
                }
            );
        foreach (var change in draft.Record(blanks))
        {
            draft.Set(kept, change, change.Wanted);
        }
    }

    private async Task Disinherit(RosterDraft draft, RosterChange merge)
    {
        var inherited = await database.Query<RosterChange>(
            $"select * from roster_change where parent = {merge.Id} and state = 'Done'"
        );
        foreach (var change in inherited)
        {
            draft.Save(change, change with { State = RosterChangeState.Undone, UndoneBy = draft.Actor.Member }, null);
            draft.Changes.May(RosterDraft.Clear(change));
        }
    }

    private Task<Standing?> Former(RosterChange change) =>
        database.First<Standing>(
            $"""
            select f.member, m.version, c.node, f.category, f.relation
            from former_member f join roster_change c on c.id = f.change join member m on m.id = f.member
            where f.change = {change.Id}
            """
        );

    private static Sql LeaveGroup(RosterEntry entry, RosterDraft draft) =>
        DepartureRows.EndPosts(PostsInGroup(entry), draft.Actor, draft.Now);

    private static Sql PostsInGroup(RosterEntry entry) =>
        $"""
            member = {entry.Member} and role <> {Role.Instructor}
                and node in (select id from node where id = {entry.Person.Node} and kind = 'Group')
            """;

    // Each virtual branch has one writer, its grain. Until that has acted, the person has no vote there.
    private static void LeaveVirtualBranches(IGrainFactory grains, RosterEntry[] leaving)
    {
        foreach (var person in leaving.Select(static it => it.Person))
        {
            foreach (var place in person.Memberships.Where(static it => OutsideTree.IsOutside(it.Path)))
            {
                grains
                    .GetGrain<IVirtualBranchGrain>(place.Node)
                    .Submit(person, new LeaveVirtual(Ids.New("r-")))
                    .Ignore();
            }
        }
    }
}

namespace Modules.Services;

/// <param name="Node">The proposer's own unit or one above it; for officers also one below.</param>
internal sealed record ProposeActivity(string? RequestId, string? Node, ActivityPlan? Plan);

/// <param name="Revision">Of the plan that the caller has seen.</param>
internal sealed record ChangeActivity(string? RequestId, long Revision, ActivityPlan? Plan);

/// <summary>An activity is proposed, changed and cancelled.</summary>
internal sealed class ActivityService(
    CommandRunner commands,
    HubDatabase database,
    ActivityStore store,
    Hosts hosts,
    ActivityPlaces places,
    ActivityNotices notices
) : IFeature, INodeEnds
{
    private const int MaxProposals = 5;

    /// <summary>Answers the activity's id.</summary>
    public Task<CommandOutcome> Propose(Actor actor, ProposeActivity request) =>
        commands.RunFor(actor.Member, request.RequestId, $"propose activity {request.Node}", async now =>
        {
            var organises =
                await database.First<string>(
                    $"select n.id from node n where n.id = {request.Node ?? ""} and n.dissolved_at is null and {Hosts.Organised(actor)}"
                )
                is not null;
            var (plan, refusal) = ActivityRules.Check(request.Plan, now);
            Sql waiting =
                $"select count(*) from activity where proposer = {actor.Member} and state = {ActivityState.Proposed} and ends_at > {now}";
            refusal =
                !organises && (await hosts.Over(actor)).All(it => it.Id != request.Node)
                    ? CommonRefusals.NotFound
                    : refusal
                        ?? (
                            !organises && await database.First<long>(waiting) >= MaxProposals
                                ? ActivityRefusals.Proposals
                                : null
                        );
            if (refusal is not null)
            {
                return refusal;
            }

            var id = Ids.New("ac-");
            var changes = Insert(id, request.Node!, plan, actor.Member, now)
                .Answer(id)
                .NotifyWorklist(request.Node!)
                .NotifyOpenPages(ActivityNotices.Activity, id);
            return organises
                ? changes
                : changes
                    .Must($"update activity set version = 0 where id = {id} and ({waiting}) <= {MaxProposals}")
                    .Then(
                        await notices.Send(
                            new ActivityNotice(ActivityNews.Proposed, id, plan.Title, "", now),
                            Hosts.Officers($"{request.Node}")
                        )
                    );
        });

    public Task<Refusal?> Change(Actor actor, string id, ChangeActivity request) =>
        commands.Run(actor.Member, request.RequestId, $"change {id} {request.Revision}", async now =>
        {
            if (await Managed(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            var (plan, refusal) = ActivityRules.Check(request.Plan, now);
            var before = await places.Options(id);
            // Nobody loses a place, or the task that they chose.
            refusal =
                !row.Runs(now) ? ActivityRefusals.Over
                : row.Revision != request.Revision ? ActivityRefusals.Changed
                : refusal
                    ?? (
                        before.Any(it => it.Taken > (plan.Options.ElementAtOrDefault(it.Nth)?.Places ?? 0))
                        || (plan.MembersOnly && !row.MembersOnly && before.Any(static it => it.Taken > 0))
                            ? ActivityRefusals.Taken
                            : null
                    );
            if (refusal is not null)
            {
                return refusal;
            }

            var changes = row.Becomes(row.State)
                .Audit(ActivityActions.Change, row.Node, id)
                .May($"delete from activity_option where activity = {id}")
                .Must(
                    $"""
                    update activity set kind = {plan.Kind}, title = {plan.Title}, about = {plan.About},
                        place = {plan.Place}, members_only = {plan.MembersOnly},
                        starts_at = {plan.Options.Min(static it => it.StartsAt)},
                        ends_at = {plan.Options.Max(static it => it.EndsAt)}, revision = revision + 1
                    where id = {id}
                    """
                )
                .Then(InsertOptions(id, plan));
            for (var nth = 0; nth < plan.Options.Length; nth++)
            {
                changes.Then(await places.MoveUp(row, nth, now));
            }

            return
                plan.Place == row.Place
                && before
                    .Zip(plan.Options)
                    .All(static it =>
                        (it.First.StartsAt.Ms(), it.First.EndsAt.Ms()) == (it.Second.StartsAt, it.Second.EndsAt)
                    )
                ? changes
                : changes.Then(await notices.Send(ActivityNews.Moved, row, ActivityStore.SignedUp(id), now));
        });

    /// <summary>Somebody else's proposal is declined; anything else is cancelled.</summary>
    public Task<Refusal?> Cancel(Actor actor, string id, ReasonedRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"cancel {id}", async now =>
        {
            if (await Managed(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            var declines = row.State == ActivityState.Proposed && row.Proposer != actor.Member;
            Sql involved = $"select id from member where id <> {actor.Member} and id in ({Involved(id)})";
            return !row.Runs(now) ? ActivityRefusals.Over
                : Texts.Required(() => request.Reason) is not { } reason ? ActivityRefusals.Reason
                : row.Becomes(declines ? ActivityState.Declined : ActivityState.Cancelled)
                    .Must($"update activity set reason = {reason}, called_off_at = {now} where id = {id}")
                    .Audit(ActivityActions.Cancel, row.Node, id)
                    // The history would name a proposer to people who may not know them.
                    .Then(
                        row.State == ActivityState.Proposed
                            ? new Changes()
                            : new DecisionRecord(AmendmentKind.ActivityCancelled, id, row.Title).Store(
                                actor,
                                reason,
                                now
                            )
                    )
                    .Then(
                        await notices.Send(
                            declines ? ActivityNews.Declined : ActivityNews.Cancelled,
                            row,
                            involved,
                            now,
                            reason
                        )
                    );
        });

    public static Changes Insert(string id, string node, ActivityPlan plan, string proposer, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"""
                insert into activity (id, node, kind, title, about, place, members_only, starts_at, ends_at, proposer,
                    at, state)
                values ({id}, {node}, {plan.Kind}, {plan.Title}, {plan.About}, {plan.Place}, {plan.MembersOnly},
                    {plan.Options.Min(static it => it.StartsAt)}, {plan.Options.Max(static it => it.EndsAt)},
                    {proposer}, {now}, {ActivityState.Proposed})
                """
            )
            .Then(InsertOptions(id, plan));

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"update activity set node = {into}, version = version + 1 where node = {node}")
            .May(
                $"delete from activity_host where node = {node} and activity in (select activity from activity_host where node = {into})"
            )
            .May($"update activity_host set node = {into} where node = {node}")
            // Where both have bid, the bid of the unit that remains stands.
            .May(
                $"delete from activity_mark where node = {node} and activity in (select activity from activity_bid where node = {into})"
            )
            .May(
                $"delete from activity_bid where node = {node} and activity in (select activity from activity_bid where node = {into})"
            )
            .May($"update activity_mark set node = {into} where node = {node}")
            .May($"update activity_bid set node = {into} where node = {node}");

    async Task<Changes> INodeEnds.NotifyOfEnd(string node, TreeEvent change)
    {
        var changes = new Changes();
        Sql running = $"""
            a.ends_at > {change.At} and a.state not in ('Declined', 'Cancelled') and (a.node = {node}
                or (a.state in ('Seeking', 'Open') and a.id in (select activity from activity_host where node = {node}
                    and state <> {HostState.Declined})))
            """;
        foreach (var row in await store.Read(running))
        {
            Sql organisers = $"{row.Node}";
            changes
                .NotifyOpenPages(ActivityNotices.Activity, row.Id)
                .NotifyWorklist(row.Node)
                .Then(
                    await notices.Send(
                        row.Node == node ? ActivityNews.Dissolved : ActivityNews.HostDissolved,
                        row,
                        $"{Involved(row.Id)} union {Hosts.Officers(organisers)}",
                        change.At
                    )
                );
        }

        return changes;
    }

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes
            .May(
                $"""
                update activity set state = {ActivityState.Proposed}, way = null, version = version + 1
                where state in ('Seeking', 'Open') and ends_at > {change.At} and id in (select activity
                    from activity_host where node = {node} and state <> {HostState.Declined})
                """
            )
            .May(
                $"delete from activity_bid where node = {node} and activity in (select id from activity where state = {ActivityState.Seeking})"
            )
            .May(
                $"update activity set state = {ActivityState.Cancelled}, version = version + 1 where node = {node} and ends_at > {change.At} and state <> {ActivityState.Declined}"
            );

    /// <summary>Organisers and hosts change an activity, and so does its proposer until it is taken up.</summary>
    internal async Task<bool> Manages(Actor actor, ActivityRow row) =>
        row.IsOrganiser(actor)
        || (
            row is { State: ActivityState.Proposed, Version: var version }
            && version == row.Revision
            && row.Proposer == actor.Member
        )
        || await store.HostedBy(actor, row) is not null;

    /// <summary>The proposer, who has signed up, and the officers of hosts and bidders.</summary>
    internal static Sql Involved(string id) =>
        $"select proposer from activity where id = {id} union {ActivityStore.SignedUp(id)} union {Hosts.Officers(Units(id))}";

    private static Sql Units(string id) =>
        $"select node from activity_host where activity = {id} and state <> {HostState.Declined} union select node from activity_bid where activity = {id}";

    private async Task<ActivityRow?> Managed(Actor actor, string id) =>
        await store.Visible(actor, id) is { } row && await Manages(actor, row) ? row : null;

    private static Changes InsertOptions(string id, ActivityPlan plan) =>
        new Changes().Insert(
            $"activity_option (activity, nth, title, starts_at, ends_at, places)",
            plan.Options.Index(),
            it => $"{id}, {it.Index}, {it.Item.Title}, {it.Item.StartsAt}, {it.Item.EndsAt}, {it.Item.Places}"
        );
}
